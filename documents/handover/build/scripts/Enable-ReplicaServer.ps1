[CmdletBinding(SupportsShouldProcess = $true)]
param([Parameter(Mandatory = $true)] [string] $Site, [switch] $Check)
. "$PSScriptRoot\Common.ps1"

Invoke-Step -Needs ReplicaServer -Body {
    $plan = $values.ReplicaServer
    Assert-Ready "Folder $($plan.Storage) was not found. A LUN is mounted as VolumeN, not by its name." -Lasting "Folder $($plan.Storage)" {
        Test-Path -LiteralPath $plan.Storage
    }
    $options = @{ ReplicationEnabled = $true; AllowedAuthenticationType = $plan.Authentication; ReplicationAllowedFromAnyServer = $false }
    if ($plan.Thumbprint) { $options.CertificateThumbprint = Get-Thumbprint $me $plan }
    # Replication may be running, also from senders that this plan does not know.
    $server = if ($mode -eq 'Inspect') { Get-VMReplicationServer }
    $advice = 'Running replication could stop. Adapt values.json, or change the server by hand once all senders are ready.'
    foreach ($property in ($options.Keys | Sort-Object)) {
        Assert-Ready "The replica server is enabled with a different ${property}: '$($server.$property)', not '$($options[$property])'. $advice" {
            -not $server.ReplicationEnabled -or [string] $server.$property -eq [string] $options[$property]
        }
        Sync-Setting "Replica server: $property" $options[$property] { (Get-VMReplicationServer).$property } { Set-VMReplicationServer @options }
    }
    foreach ($primary in $plan.PrimaryServers) {
        $readFolder = { (Get-VMReplicationAuthorizationEntry -ErrorAction SilentlyContinue | Select-By AllowedPrimaryServer $primary).ReplicaStorageLocation }
        # An entry by name could put the sender into another folder and trust group.
        Assert-Ready "The replica server admits $primary by a different entry with a wildcard. $advice" {
            $entries = Get-VMReplicationAuthorizationEntry -ErrorAction SilentlyContinue
            -not $server.ReplicationEnabled -or (& $readFolder) -or -not ($entries | Where-Object { $primary -like $_.AllowedPrimaryServer })
        }
        Sync-Setting "Replicas from $primary" $plan.Storage $readFolder -Keep {
            New-VMReplicationAuthorizationEntry -AllowedPrimaryServer $primary -ReplicaStorageLocation $plan.Storage -TrustGroup DEFAULT
        }
    }
}
