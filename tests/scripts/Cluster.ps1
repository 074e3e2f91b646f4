# Simulated commands of a cluster ($C) and its storage. Names that Windows translates are German.
function Get-NumberedDisk($Number) { $S.Disks.Values | Where-Object { $_.Number -eq $Number } }
function Get-Named($Table, $Name) { ($Table.Values | Where-Object { $_.Name -eq $Name }) ?? $(throw "$Name does not exist") }
function Add-Resource($Key, $Name, $Type, $Parameters, $Group) {
    Add-Entry $C.Resources $Key @{ Name = $Name; ResourceType = $Type; Parameters = $Parameters; OwnerGroup = $Group; State = 'Online' }
}

$commands += @{
    'Test-Cluster' = {
        $categories = $S.Categories ?? @('Netzwerk', 'Direkte Speicherplaetze')
        if ($p.List) { return $categories | ForEach-Object { @{ Category = $_ } } }
        if ($p.Include | Where-Object { $_ -and $_ -notin $categories }) { throw 'no such test' }
        $H.Validated = $p.Include
        $H.TestedDisks = @($S.Disks.Values.Where({ $_.PartitionStyle -ne 'RAW' }).UniqueId | Sort-Object)
        @{ FullName = 'Bericht.htm' }
    }
    'Get-Cluster' = { $C }
    'New-Cluster' = {
        if (-not $H.Domain -and $p.AdministrativeAccessPoint -ne 'Dns') { throw 'no domain' }
        $C = @{ Name = $p.Name; AdministrativeAccessPoint = $p.AdministrativeAccessPoint; S2DEnabled = 0; ClusterEnforcedAntiAffinity = 0 }
        foreach ($table in 'Nodes', 'Networks', 'Resources', 'Groups', 'Racks', 'Tiers', 'Spaces', 'Primaries', 'Parameters') { $C[$table] = @{} }
        foreach ($node in $p.Node) {
            if ('Failover-Clustering' -notin $S.Hosts[$node].Features) { throw "$node is not ready" }
            $C.Nodes[$node] = @{ Name = $node; State = 'Up'; NodeWeight = 1 }
            foreach ($ip in $S.Hosts[$node].Nics.Values.Addresses.Keys) {
                $subnet = $ip -replace '\d+$', '0'
                $C.Networks[$subnet] = @{ Name = "Netzwerk $subnet"; Id = $subnet; Address = $subnet; AddressMask = '255.255.255.0'; Role = 1; State = 'Up' }
            }
        }
        $C.Unit = $H.Unit
        $C.Groups.Core = @{ Name = 'Clustergruppe'; GroupType = 'Cluster'; State = 'Online' }
        Add-Resource Address 'Cluster-IP-Adresse' 'IP Address' @{ Address = $p.StaticAddress } 'Clustergruppe'
        Add-Entry $S.Clusters $H.Site $C
    }
    'Set-SimulatedProperty' = { $target, $property, $value = $positional; $target[$property] = $value }
    'Get-ClusterNode' = { $C.Nodes.Values }
    'Get-ClusterNetwork' = { $C.Networks.Values }
    'Get-ClusterResourceType' = { $C }
    'Get-ClusterParameter' = { $all = $p.InputObject.Parameters; foreach ($key in $all.Keys) { @{ Name = $key; Value = $all[$key] } } }
    'Set-ClusterParameter' = { $all = $p.Multiple ?? @{ $p.Name = $p.Value }; foreach ($key in $all.Keys) { $p.InputObject.Parameters[$key] = $all[$key] } }
    'Get-ClusterResource' = { $C.Resources.Values.Where({ -not $_.SharedVolumeInfo }) }
    'Add-ClusterResource' = { Add-Resource $p.ResourceType $p.Name $p.ResourceType @{} (Get-Named $C.Groups $p.Group).Name }
    'Get-ClusterResourceDependency' = { Get-Named $C.Resources $p.Resource }
    'Add-ClusterResourceDependency' = { Add-Entry (Get-Named $C.Resources $p.Resource) DependencyExpression "([$($p.Provider)])" }
    'Get-ClusterGroup' = { $p.VMId ? $C.Groups[$p.VMId] : $C.Groups.Values }
    'Add-ClusterGroup' = { Add-Entry $C.Groups $p.Name ($p + @{ State = 'Offline' }) }
    'Start-ClusterGroup' = {
        # The cluster's own account creates the computer object of a role, whoever starts it.
        if ($C.Unit -and -not $C.MayCreateComputers) { throw 'the computer object could not be created' }
        $C.Groups[$p.Name].State = 'Online'
    }
    'Add-ClusterVirtualMachineRole' = { Add-Entry $C.Groups $p.VMId @{ Name = $p.Name; Priority = 2000; Owners = @() } }
    'Get-ClusterOwnerNode' = { @{ OwnerNodes = @{ Name = (Get-Named $C.Groups $p.Group).Owners } } }
    'Set-ClusterOwnerNode' = { (Get-Named $C.Groups $p.Group).Owners = $p.Owners }
    'Get-ClusterQuorum' = { @{ QuorumResource = $C.Resources.Values | Where-Object { $_.Name -eq $C.Witness } } }
    'Set-ClusterQuorum' = {
        if ($p.CloudWitness) {
            if ($p.AccessKey -ne 'top-secret') { throw 'wrong key' }
            Add-Resource Witness Zeuge 'Cloud Witness' @{ AccountName = $p.AccountName }
        }
        if ($p.FileShareWitness) {
            if (-not $H.Domain -and -not $p.Credential) { throw 'access denied' }
            Add-Resource Witness Zeuge 'File Share Witness' @{ SharePath = $p.FileShareWitness }
        }
        $C.Witness = $p.DiskWitness ?? 'Zeuge'
    }

    # Without a claim each path shows the LUN.
    'Get-Disk' = { $S.Disks.Values; if (-not $H.Claim) { $S.Disks.Values } }
    'Set-Disk' = { $disk = Get-NumberedDisk $p.Number; foreach ($key in $p.Keys) { $disk[$key] = $p[$key] } }
    'Initialize-Disk' = {
        $disk = Get-NumberedDisk $p.Number
        if ($disk.IsOffline -or $disk.IsReadOnly) { throw 'not writable' }
        Add-Entry $disk Guid "{guid-$($p.Number)}"
        $disk.PartitionStyle = $p.PartitionStyle
        $disk.NumberOfPartitions = 1
    }
    'Get-Partition' = { @{ GptType = '{e3c9e316-0b5c-4db8-817d-f92df00215ae}' }; (Get-NumberedDisk $p.DiskNumber).Partition ?? @() }
    'New-Partition' = { Add-Entry (Get-NumberedDisk $p.DiskNumber) Partition @{ GptType = '{ebd0a0a2-b9e5-4433-87c0-68b6b72699c7}' } }
    'Format-Volume' = { Add-Entry $p.Partition FileSystem $p.FileSystem }
    'Get-Volume' = { $p.Partition ?? $C.Resources[$p.FilePath] }
    'Add-ClusterDisk' = { $disk = $p.InputObject; $disk.IsClustered = $true; Add-Resource $disk.UniqueId "Datentraeger $($disk.Number)" 'Physical Disk' @{ DiskIdGuid = $disk.Guid; Lun = $disk.UniqueId } }
    'Get-ClusterSharedVolume' = { $C.Resources.Values.Where({ $_.SharedVolumeInfo }) }
    'Add-ClusterSharedVolume' = {
        $resource = Get-Named $C.Resources $p.Name
        Add-Entry $resource SharedVolumeInfo @{ FriendlyVolumeName = $resource.Parameters.Lun }
        $resource.FileSystemType = 'CSVFS_' + $S.Disks[$resource.Parameters.Lun].Partition.FileSystem
    }

    'Get-ClusterFaultDomain' = { $C.Nodes.Values; $C.Racks.Values }
    'New-ClusterFaultDomain' = { Add-Entry $C.Racks $p.Name @{ Name = $p.Name; Type = $p.FaultDomainType; ParentName = $p.FaultDomain } }
    'Set-ClusterFaultDomain' = { ($C.Nodes[$p.Name] ?? $C.Racks[$p.Name]).ParentName = (Get-Entry $C.Racks $p.FaultDomain).Name }
    'Enable-ClusterStorageSpacesDirect' = {
        $C.S2DEnabled = 1
        Add-Entry $C Pool @{
            FriendlyName = 'S2D auf Cluster'; IsPrimordial = $false; HealthStatus = 'Healthy'; Drives = $H.Drives * $C.Nodes.Count
            CimInstanceProperties = @{ Version = @{ Value = 28 } }
            FaultDomainAwarenessDefault = $C.Nodes.Values.Where({ -not $_.ParentName }) ? 'StorageScaleUnit' : 'StorageRack'
        }
    }
    'Get-StoragePool' = { @{ IsPrimordial = $true }; $C.Pool ?? @() }
    'Update-StoragePool' = { $C.Pool.CimInstanceProperties.Version.Value = 29 }
    'Get-PhysicalDisk' = { @(@{ Usage = 'Auto-Select' }) * $p.StoragePool.Drives }
    'Get-StorageTier' = { $p.VirtualDisk ? $C.Tiers[$p.VirtualDisk.Tier] : $C.Tiers.Values }
    'New-StorageTier' = { Add-Entry $C.Tiers $p.FriendlyName ($p + @{ FaultDomainAwareness = $C.Pool.FaultDomainAwarenessDefault }) }
    'Get-VirtualDisk' = { $C.Spaces.Values }
    'New-Volume' = {
        $name = $p.FriendlyName
        Add-Entry $C.Spaces $name @{
            FriendlyName = $name; Size = $p.Size ?? $p.StorageTierSizes; Tier = $p.StorageTierFriendlyNames
            ResiliencySettingName = $p.ResiliencySettingName; NumberOfDataCopies = $p.NumberOfDataCopies ?? $p.PhysicalDiskRedundancy + 1
            HealthStatus = 'Healthy'; FaultDomainAwareness = $C.Pool.FaultDomainAwarenessDefault; NumberOfColumns = $p.NumberOfColumns ?? 8
        }
        $C.Resources[$name] = @{ Name = "Virtueller Datentraeger ($name)"; State = 'Online'; FileSystemType = $p.FileSystem; SharedVolumeInfo = @{ FriendlyVolumeName = $name } }
    }
}
