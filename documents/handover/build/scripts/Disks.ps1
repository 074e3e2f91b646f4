# Prepares a LUN for validation and takes it into the cluster, for the witness and for shared volumes.

function Get-Lun([string] $Id) { Get-Disk | Select-By UniqueId $Id }

function Get-DataPartition([string] $Id) {
    $reserved = '{e3c9e316-0b5c-4db8-817d-f92df00215ae}'
    $lun = Get-Lun $Id
    if ($lun.NumberOfPartitions) { Get-Partition -DiskNumber $lun.Number | Where-Object { $_.GptType -ne $reserved } }
}

function Get-DiskResource([string] $Id) {
    # By the GUID of the disk: the names that the cluster gives are translated.
    $guid = (Get-Lun $Id).Guid
    if (-not $guid) { return }
    @(Get-ClusterSharedVolume) + @(Get-ClusterResource | Select-By ResourceType 'Physical Disk') |
        Where-Object { (Read-ClusterParameter $_ DiskIdGuid) -eq $guid } | Select-Object -First 1
}

function Assert-SingleLun([string] $Id) {
    Assert-Ready "LUN $Id must appear exactly once. Check masking and MPIO." { @(Get-Lun $Id).Count -eq 1 }
}

function Get-LunDescription([string] $Id) {
    $disk = Get-Lun $Id
    'LUN {0} ({1:N0} GB, serial number {2})' -f $Id, ($disk.Size / 1gb), $disk.SerialNumber
}

function Assert-NoForeignData([string] $Id) {
    Assert-Ready "$(Get-LunDescription $Id) holds foreign data (VMFS, MBR or several partitions)." {
        $partitions = @(Get-DataPartition $Id)
        $basic = @($partitions | Select-By GptType '{ebd0a0a2-b9e5-4433-87c0-68b6b72699c7}')
        (Get-Lun $Id).PartitionStyle -ne 'MBR' -and $partitions.Count -le 1 -and $basic.Count -eq $partitions.Count
    }
}

function Sync-PartitionStyle([string] $Id, [string] $Name) {
    $number = (Get-Lun $Id).Number
    Sync-Setting "$Name offline" $false { (Get-Lun $Id).IsOffline } { Set-Disk -Number $number -IsOffline $false }
    Sync-Setting "$Name read-only" $false { (Get-Lun $Id).IsReadOnly } { Set-Disk -Number $number -IsReadOnly $false }
    Sync-Setting "$Name partition style" 'GPT' { (Get-Lun $Id).PartitionStyle } { Initialize-Disk -Number $number -PartitionStyle GPT }
}

function Sync-SharedDisk([string] $Id, [string] $Name, [string] $FileSystem) {
    Assert-SingleLun $Id
    Sync-Setting "Disks with the ID $Id" 1 { @(Get-Lun $Id).Count }
    if ($mode -eq 'Inspect' -and (Get-DiskResource $Id).Name -ne $Name) {
        $content = 'is already a disk of this cluster under another name'
        if (-not (Get-DiskResource $Id)) {
            Assert-NoForeignData $Id
            # Databases and volume managers use disks without partitions, so these need consent too.
            $content = 'has no partition and will be FORMATTED'
            if (Get-DataPartition $Id) { $content = 'has a partition and MAY HOLD DATA' }
        }
        Confirm-Action "$(Get-LunDescription $Id) $content. Use it as ${Name}?"
    }
    if ($mode -ne 'Check' -and -not (Get-DiskResource $Id)) {
        $number = (Get-Lun $Id).Number
        $wasEmpty = -not (Get-DataPartition $Id)
        Sync-PartitionStyle $Id $Name
        Sync-Setting "$Name partitions" 1 { @(Get-DataPartition $Id).Count } {
            New-Partition -DiskNumber $number -UseMaximumSize
        }
        $readFormat = { Get-DataPartition $Id | ForEach-Object { (Get-Volume -Partition $_).FileSystem -replace '^RAW$' } }
        Sync-Setting "$Name file system" $FileSystem $readFormat -Keep {
            if (-not $wasEmpty) { Confirm-Action "Windows cannot read the partition of LUN $Id. ERASE it?" }
            Format-Volume -Partition (Get-DataPartition $Id) -FileSystem $FileSystem -NewFileSystemLabel $Name -Confirm:$false
        }
    }
    Sync-Setting "$Name is a cluster disk" $true { [bool] (Get-DiskResource $Id) } { Add-ClusterDisk -InputObject (Get-Lun $Id) }
    Sync-Setting "Name of LUN $Id" $Name { (Get-DiskResource $Id).Name } { Set-ObjectProperty (Get-DiskResource $Id) Name $Name }
}
