[CmdletBinding(SupportsShouldProcess = $true)]
param([Parameter(Mandatory = $true)] [string] $Site, [switch] $Check)
. "$PSScriptRoot\Common.ps1"

function Get-BrokerResource([string] $Type) {
    Get-ClusterResource | Select-By OwnerGroup $values.Broker.Name | Select-By ResourceType $Type
}

Invoke-Step -Needs 'Broker', 'ClusterNetworks' -Body {
    $name = $values.Broker.Name
    $brokerType = 'Virtual Machine Replication Broker'
    $network = Get-ClusterNetwork | Where-Object { $_.Name -like 'Management*' } | Select-Object -First 1
    Assert-Ready 'The cluster has no IPv4 network named Management.' { $network.Address }
    Assert-Ready 'The cluster has a different broker.' {
        -not (Get-ClusterResource | Select-By ResourceType $brokerType | Where-Object { [string] $_.OwnerGroup -ne $name })
    }
    $role = { Get-ClusterGroup | Select-By Name $name }
    Sync-Setting "Broker role $name" 'VMReplicaBroker' { (& $role).GroupType } -Keep { Add-ClusterGroup -Name $name -GroupType VMReplicaBroker }
    $types = 'IP Address', 'Network Name', $brokerType
    foreach ($type in $types) {
        Sync-Setting "Broker resource $type" $true { [bool] (Get-BrokerResource $type) } {
            Add-ClusterResource -Name "$name $type" -Group $name -ResourceType $type
        }
    }
    Sync-Setting 'Broker address' $values.Broker.Address { Read-ClusterParameter (Get-BrokerResource 'IP Address') Address } {
        $address = @{ Network = $network.Name; Address = $values.Broker.Address; SubnetMask = $network.AddressMask; EnableDhcp = 0 }
        Set-ClusterParameter -InputObject (Get-BrokerResource 'IP Address') -Multiple $address -Create
    }
    Sync-Setting 'Broker DNS name' $name { Read-ClusterParameter (Get-BrokerResource 'Network Name') DnsName } {
        Set-ClusterParameter -InputObject (Get-BrokerResource 'Network Name') -Multiple @{ Name = $name; DnsName = $name }
    }
    foreach ($level in 1, 2) {
        $resource = (Get-BrokerResource $types[$level]).Name
        $provider = (Get-BrokerResource $types[$level - 1]).Name
        $depends = { ([string] (Get-ClusterResourceDependency -Resource $resource).DependencyExpression).Contains("[$provider]") }
        Sync-Setting "Broker dependency of $($types[$level])" $true $depends { Add-ClusterResourceDependency -Resource $resource -Provider $provider }
    }
    Sync-Setting 'Broker state' 'Online' { (& $role).State } {
        try { Start-ClusterGroup -Name $name }
        catch {
            if ($values.Domain) { Write-Warning "Check that the account of cluster $($values.Cluster.Name) may create the computer object $name, or has full control of it." }
            throw
        }
    }
}
