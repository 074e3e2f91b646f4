# Simulated commands of one host. $S is the estate, $H the current host, $p the arguments.
# Their behaviour is assumed from the documentation; like Windows, they refuse to create a thing twice.
function Add-Entry($Table, [string] $Key, $Entry) {
    if ($Table.Contains($Key)) { throw "$Key exists already" }
    $Table[$Key] = $Entry
}
function Get-Entry($Table, [string] $Key) {
    if (-not $Table.Contains($Key)) { throw "$Key does not exist" }
    $Table[$Key]
}
function Add-Interface($Name) {
    Add-Entry $H.Nics $Name @{ Name = $Name; InterfaceDescription = "Karte $Name"; Status = 'Up'; Addresses = @{}; Gateway = $null; Dns = @(); Register = $true; Vlan = 0 }
    Reset-Link $Name
}
function Reset-Link($Names) { foreach ($name in $Names) { $linkDelays[$name] = 15 } }
function Test-Link($Nic) { $Nic.Status -eq 'Up' -and $linkDelays[$Nic.Name] -le 0 }
function Get-Interface { Get-Entry $H.Nics $p.InterfaceAlias }
function Test-Routed($Nic) {
    # A trunk port of the physical switch passes only tagged frames, an access port only untagged ones.
    $adapter = $H.Virtual[$Nic.Name -replace '^vEthernet \(|\)$']
    $ports = $adapter ? $H.Switches[$adapter.SwitchName].NetAdapterInterfaceDescriptions -replace '^Karte ' : $Nic.Name
    $ports = $ports | ForEach-Object { $H.Teams[$_].Members ?? $_ }
    $tag = @($ports)[0] -in $H.Trunks ? $S.ManagementVlan : 0
    $Nic.Gateway -and $Nic.Addresses.Count -and (Test-Link $Nic) -and [int] ($adapter.AccessVlanId ?? $Nic.Vlan) -eq $tag
}
function Test-Controller { [bool] ($H.Nics.Values | Where-Object { $S.DnsServer -in $_.Dns -and (Test-Routed $_) }) }
function Assert-Unbound($Name) {
    if ("Karte $Name" -in $H.Switches.Values.NetAdapterInterfaceDescriptions -or $Name -in $H.Teams.Values.Members) { throw "$Name is in a switch or team" }
}
function Clear-Uplink($Names) {
    foreach ($name in $Names) { Assert-Unbound $name; $nic = Get-Entry $H.Nics $name; $nic.Addresses = @{}; $nic.Gateway = $null; $nic.Dns = @() }
    Reset-Link $Names
}
function Get-Addressee {
    $target = $p.ComputerName ? $S.Hosts[$p.ComputerName] : $H
    if ($target.Unreachable) { throw 'no answer' }
    $target
}
function Get-Receiver { $S.Clusters[$H.Site] ?? $H }
function Assert-AllowedPrimary {
    $anyServer = (Get-Receiver).Receiver.ReplicationAllowedFromAnyServer
    if (-not $anyServer -and $p.AllowedPrimaryServer -notin (Get-Receiver).Primaries.Keys) { throw 'no such authorization entry' }
}
function Assert-Connection([string] $Server, [string] $Thumbprint) {
    $name = $Server.Split('.')[0]
    $target = $S.Hosts[$name] ?? ($S.Clusters.Values | Where-Object { $_.Groups[$name].State -eq 'Online' })
    $own = $C ? ($C.Groups.Values | Where-Object { $_.GroupType -eq 'VMReplicaBroker' }).Name : $H.Name
    if (-not $target.Receiver.ReplicationEnabled -or $name -in $H.Name, $own) { throw 'connection refused' }
    if ($own -notin ($target.Primaries.Keys | ForEach-Object { $_.Split('.')[0] })) { throw "$own is not allowed to replicate" }
    # A sender presents the certificate in its own name, with which it also receives.
    if ($Thumbprint -and $Thumbprint -ne (Get-Receiver).Receiver.CertificateThumbprint) { throw "not the certificate of $own" }
}

$commands += @{
    'Start-Sleep' = { foreach ($name in @($linkDelays.Keys)) { $linkDelays[$name] -= $p.Seconds } }
    'ping.exe' = { }
    'Clear-DnsClientCache' = { }
    'Read-Host' = { $p.AsSecureString ? [Net.NetworkCredential]::new('', 'top-secret').SecurePassword : $S.Answer }
    'Get-Credential' = { [pscredential]::new('admin', [Net.NetworkCredential]::new('', 'top-secret').SecurePassword) }
    'Test-Path' = { $p.LiteralPath -notin $H.MissingPaths }
    'Get-CimInstance' = {
        $target = Get-Addressee
        switch ($p.ClassName) {
            Win32_OperatingSystem { @{ LastBootUpTime = [datetime]::new(2026, 1, 1).AddHours($H.Boots); Caption = $H.Caption; BuildNumber = 20348 } }
            Win32_ComputerSystem { @{ PartOfDomain = [bool] $H.Domain; Domain = $H.Domain } }
            Win32_Processor { 1, 2 | ForEach-Object { [pscustomobject] @{ NumberOfCores = $target.Cores / 2 } } }
            Win32_PhysicalMemory { [pscustomobject] @{ Capacity = $target.MemoryGB * 1gb } }
            Win32_Service { $H.Service }
        }
    }
    'Add-Computer' = {
        if (-not (Test-Controller)) { throw 'the domain could not be contacted' }
        $H.Pending.Domain = $p.DomainName
        $H.Pending.Unit = $p.OUPath
        $H.Pending.Name = $p.NewName ?? $H.Name
    }
    'Rename-Computer' = { $H.Pending.Name = $p.NewName }
    'Restart-Computer' = { foreach ($key in $H.Pending.Keys) { $H[$key] = $H.Pending[$key] }; $H.Pending = @{}; $H.Boots++ }
    'Get-ItemProperty' = { $H.Registry }
    'Set-ItemProperty' = { $H.Registry[$p.Name] = $p.Value }
    'Get-Item' = { $p.LiteralPath ? @{ HasPrivateKey = $true; NotAfter = [datetime]::new($H.CertificateYear, 1, 1) } : @{ Value = $H.Trusted -join ',' } }
    'Set-Item' = { $H.Trusted += $p.Value }
    'Get-WindowsFeature' = { @{ Installed = $p.Name -in $H.Features } }
    'Install-WindowsFeature' = { $H.Pending.Features = @($p.Name); @{ Success = $true } }

    'Get-NetAdapter' = {
        foreach ($nic in $H.Nics.Values) { @{ Name = $nic.Name; InterfaceDescription = $nic.InterfaceDescription; Status = (Test-Link $nic) ? 'Up' : 'Disconnected' } }
    }
    'Get-NetIPInterface' = { foreach ($nic in $H.Nics.Values) { @{ InterfaceAlias = $nic.Name; ConnectionState = (Test-Link $nic) ? 'Connected' : 'Disconnected' } } }
    'Get-NetAdapterAdvancedProperty' = { @{ RegistryKeyword = 'VlanID'; RegistryValue = $H.Nics[$p.Name].Vlan } }
    'Set-NetAdapterAdvancedProperty' = { $H.Nics[$p.Name].Vlan = $p.RegistryValue; Reset-Link $p.Name }
    'Get-NetLbfoTeam' = { $H.Teams.Values }
    'New-NetLbfoTeam' = { Clear-Uplink $p.TeamMembers; Add-Interface $p.Name; $H.Teams[$p.Name] = @{ Name = $p.Name; Members = $p.TeamMembers; LoadBalancingAlgorithm = $p.LoadBalancingAlgorithm ?? 'Dynamic' } }
    'Remove-NetLbfoTeam' = { Reset-Link $H.Teams[$p.Name].Members; $H.Teams.Remove($p.Name); $H.Nics.Remove($p.Name) }
    'Get-VMSwitch' = { if ('Hyper-V' -notin $H.Features) { throw 'no Hyper-V' }; $H.Switches.Values }
    'New-VMSwitch' = {
        if (@($p.NetAdapterName).Count -gt 1 -and $H.Release -lt '2016') { throw 'no embedded teaming' }
        Clear-Uplink $p.NetAdapterName
        Add-Entry $H.Switches $p.Name @{
            Name = $p.Name; NetAdapterInterfaceDescriptions = @($p.NetAdapterName | ForEach-Object { "Karte $_" })
            BandwidthReservationMode = $p.MinimumBandwidthMode ?? 'Absolute'; LoadBalancingAlgorithm = 'Dynamic'
        }
    }
    'Remove-VMSwitch' = { Reset-Link ($H.Switches[$p.Name].NetAdapterInterfaceDescriptions -replace '^Karte '); $H.Switches.Remove($p.Name) }
    'Get-VMSwitchTeam' = { Get-Entry $H.Switches $p.Name }
    'Set-VMSwitchTeam' = { $H.Switches[$p.Name].LoadBalancingAlgorithm = $p.LoadBalancingAlgorithm }
    'Get-VMNetworkAdapter' = { $H.Virtual.Values }
    'Add-VMNetworkAdapter' = {
        Add-Interface "vEthernet ($($p.Name))"
        $H.Virtual[$p.Name] = @{ Name = $p.Name; SwitchName = (Get-Entry $H.Switches $p.SwitchName).Name; AccessVlanId = 0 }
    }
    'Remove-VMNetworkAdapter' = { $H.Virtual.Remove($p.Name); $H.Nics.Remove("vEthernet ($($p.Name))") }
    'Set-VMNetworkAdapter' = { $H.Virtual[$p.Name].BandwidthSetting = @{ MinimumBandwidthWeight = $p.MinimumBandwidthWeight } }
    'Get-VMNetworkAdapterVlan' = { Get-Entry $H.Virtual $p.VMNetworkAdapterName }
    'Set-VMNetworkAdapterVlan' = { $H.Virtual[$p.VMNetworkAdapterName].AccessVlanId = [int] $p.VlanId }
    'Get-NetIPAddress' = {
        foreach ($nic in $H.Nics.Values) {
            foreach ($ip in $nic.Addresses.Keys) {
                @{ InterfaceAlias = $nic.Name; IPAddress = $ip; PrefixLength = $nic.Addresses[$ip]; PrefixOrigin = $nic.Lease ? 'Dhcp' : 'Manual' }
            }
        }
    }
    'New-NetIPAddress' = {
        Assert-Unbound $p.InterfaceAlias
        if (-not (Test-Link (Get-Interface))) { throw 'inconsistent parameters PolicyStore PersistentStore and Dhcp Enabled' }
        foreach ($nic in $H.Nics.Values) { if ($nic.Addresses.Contains($p.IPAddress)) { throw 'address in use' } }
        (Get-Interface).Addresses[$p.IPAddress] = $p.PrefixLength
    }
    'Remove-NetIPAddress' = { (Get-Interface).Addresses.Remove($p.IPAddress) }
    'Set-NetIPInterface' = { $nic = Get-Interface; foreach ($key in $nic.Lease.Keys) { $nic[$key] = $nic.Lease[$key] } }
    'Get-NetRoute' = { foreach ($nic in $H.Nics.Values) { if ($nic.Gateway) { @{ InterfaceAlias = $nic.Name; DestinationPrefix = '0.0.0.0/0'; NextHop = $nic.Gateway } } } }
    'New-NetRoute' = { (Get-Interface).Gateway = $p.NextHop }
    'Remove-NetRoute' = { (Get-Interface).Gateway = $null }
    'Get-NetNeighbor' = { foreach ($nic in $H.Nics.Values) { @{ InterfaceAlias = $nic.Name; IPAddress = $nic.Gateway; State = (Test-Routed $nic) ? $S.Gateway : 'Unreachable' } } }
    'Get-DnsClientServerAddress' = { foreach ($nic in $H.Nics.Values) { @{ InterfaceAlias = $nic.Name; ServerAddresses = $nic.Dns } } }
    'Set-DnsClientServerAddress' = { (Get-Interface).Dns = @($p.ServerAddresses ?? @()) }
    'Get-DnsClient' = { @{ RegisterThisConnectionsAddress = (Get-Interface).Register } }
    'Set-DnsClient' = { (Get-Interface).Register = $p.RegisterThisConnectionsAddress }
    'Resolve-DnsName' = { if (Test-Controller) { @{ Name = $p.Name } } }

    # What is listed for MPIO shows at once, and is claimed after a restart.
    'Get-MSDSMAutomaticClaimSettings' = { @{ iSCSI = $H.Listed -eq 'iSCSI'; SAS = $H.Listed -eq 'SAS' } }
    'Enable-MSDSMAutomaticClaim' = { $H.Listed = $H.Pending.Claim = $p.BusType }
    'Get-MSDSMSupportedHW' = { if ($H.Listed) { $ids = $H.Listed -split '/'; @{ VendorId = $ids[0].PadRight(8); ProductId = $ids[1].PadRight(16) } } }
    'New-MSDSMSupportedHW' = { Add-Entry $H Listed "$($p.VendorId)/$($p.ProductId)" }
    'Update-MPIOClaimedHW' = { $H.Pending.Claim = $H.Listed }
    'Get-MPIOAvailableHW' = { if ($S.Disks.Count) { @{ VendorId = 'VENDOR  '; ProductId = 'ARRAY           '; IsMultipathed = [bool] $H.Claim } } }
    'Get-Service' = { $H.Service }
    'Set-Service' = { $H.Service.StartMode = $p.StartupType -replace 'matic' }
    'Start-Service' = { $H.Service.Status = 'Running' }
    'Get-IscsiTargetPortal' = { $H.Portals.Values }
    'New-IscsiTargetPortal' = { Add-Entry $H.Portals $p.TargetPortalAddress @{ TargetPortalAddress = $p.TargetPortalAddress } }
    'Get-IscsiConnection' = { $H.Sessions.Values }
    'Get-IscsiSession' = { $p.IscsiConnection }
    'Connect-IscsiTarget' = {
        if (-not $H.Claim -or $p.ChapSecret -ne 'top-secret') { throw 'no MPIO, or login refused' }
        Add-Entry $H.Sessions $p.TargetPortalAddress @{
            InitiatorAddress = $p.InitiatorPortalAddress; TargetAddress = $p.TargetPortalAddress
            TargetNodeAddress = $p.NodeAddress; IsConnected = $true; IsPersistent = $p.IsPersistent
            AuthenticationType = $p.AuthenticationType
        }
    }

    'Get-VMHost' = { @{ VirtualMachineMigrationPerformanceOption = $H.Migration } }
    'Set-VMHost' = { $H.Migration = $p.VirtualMachineMigrationPerformanceOption }
    'Get-VM' = { $target = Get-Addressee; @($S.Machines.Values) + @($S.Replicas.Values) | Where-Object { $_.ComputerName -eq $target.Name } }
    'Get-VMHardDiskDrive' = { @{ Path = $p.VM.Path }; if ($p.VM.SecondPath) { @{ Path = $p.VM.SecondPath } } }
    'Get-VHD' = { @{ Size = ($S.Machines.Values | Where-Object { $_.Path -eq $p.Path }).DiskGB * 1gb; FileSize = 40gb } }
    'Get-NetFirewallRule' = { @{ Enabled = [string] ($p.Name -in $H.Firewall) } }
    'Enable-NetFirewallRule' = { $H.Firewall += $p.Name }
    'Get-VMReplicationServer' = { (Get-Receiver).Receiver }
    'Set-VMReplicationServer' = { (Get-Receiver).Receiver = $p }
    'Get-VMReplicationAuthorizationEntry' = { (Get-Receiver).Primaries.Values }
    'New-VMReplicationAuthorizationEntry' = { Add-Entry (Get-Receiver).Primaries $p.AllowedPrimaryServer $p }
    'Test-VMReplicationConnection' = { Assert-Connection $p.ReplicaServerName $p.CertificateThumbprint; 'Erfolgreich' }
    'Set-VMReplication' = {
        if ($p.AsReplica) { return Assert-AllowedPrimary }
        # What is not given stays as the old primary had it.
        $copy = $S.Machines[$p.VMName].Copy
        foreach ($key in 'ReplicaServerName', 'CertificateThumbprint') { $copy[$key] = $p[$key] ?? $copy[$key] }
        Assert-Connection $copy.ReplicaServerName $copy.CertificateThumbprint
    }
    'Get-VMReplication' = { $p.VM.Copy ?? @() }
    'Measure-VMReplication' = { @{ AverageReplicationSize = 1mb } }
    'Enable-VMReplication' = {
        if ($p.AsReplica) { Assert-AllowedPrimary; $S.Machines[$p.VMName].Restored = $true; return }
        $vm = $p.VM
        $p.Remove('VM')
        $vm.ReplicationMode = 'Primary'
        $disks = @($vm.Path, $vm.SecondPath | Where-Object { $_ -and $_ -notin $p.ExcludedVhdPath } | ForEach-Object { @{ Path = $_ } })
        Add-Entry $vm Copy ($p + @{ ReplicationState = 'ReadyForInitialReplication'; ReplicationHealth = 'Normal'; ReplicatedDisks = $disks })
        # A broker places the replica on a node. Its adapter arrives without a switch.
        $replica = $S.Replicas[$vm.Name] = $vm.Clone()
        $replica.Remove('Copy')
        $replica.ComputerName = $p.ReplicaServerName.Split('.')[0] -replace 'RB$', '01'
        $replica.State, $replica.ReplicationMode, $replica.ReplicationHealth = 'Off', 'Replica', 'Normal'
        $replica.NetworkAdapters = @(@{ SwitchName = $null })
    }
    'Start-VMInitialReplication' = {
        if ($p.UseBackup -and -not $p.VM.Restored) { throw 'no restored machine is marked as its replica' }
        $copy = $p.VM.Copy
        foreach ($key in 'InitialReplicationStartTime', 'DestinationPath', 'UseBackup') { if ($p[$key]) { $copy[$key] = $p[$key] } }
        if (-not $p.InitialReplicationStartTime) { $copy.ReplicationState = $p.DestinationPath ? 'InitialReplicationInProgress' : 'Replicating' }
    }
}
