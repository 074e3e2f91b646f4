[CmdletBinding(SupportsShouldProcess = $true)]
param([Parameter(Mandatory = $true)] [string] $Site, [string] $HostName = $env:COMPUTERNAME, [switch] $Restart, [switch] $Check)
. "$PSScriptRoot\Common.ps1"

Invoke-Step -Needs 'Domain', 'OrganizationalUnit' -Computer $HostName -MayRestart -Body {
    $readName = {
        $system = Get-CimInstance -ClassName Win32_ComputerSystem
        if ($system.PartOfDomain) { "$env:COMPUTERNAME.$($system.Domain)" }
    }
    Assert-Ready "DNS knows no controller of $($values.Domain). Run Set-HostNetworks.ps1 first." -Lasting 'DNS knows a domain controller' {
        Resolve-DnsName -Name "_ldap._tcp.dc._msdcs.$($values.Domain)" -Type SRV -DnsOnly -ErrorAction SilentlyContinue
    }
    Sync-Setting 'Name in the domain' "$($me.Name).$($values.Domain)" $readName -Keep -ShowsAfterRestart {
        $join = @{ DomainName = $values.Domain; Credential = Get-Credential -Message 'Account that may join the domain' }
        if ($env:COMPUTERNAME -ne $HostName) { $join.NewName = $HostName }
        if ($values.OrganizationalUnit) { $join.OUPath = $values.OrganizationalUnit }
        Add-Computer @join
    }
}
