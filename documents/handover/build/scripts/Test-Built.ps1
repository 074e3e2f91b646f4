# Compares this host, its cluster and their machines with values.json. It only reads. Run it on every host.
# Exit status: 0 all equal, 1 something is different, 2 something is not readable.
# -SkipManual leaves out what only a person can check, once you have done that.
[CmdletBinding()]
param([string] $Site, [switch] $SkipManual)
. "$PSScriptRoot\Common.ps1"

function Test-Minimum([string] $Subject, $Minimum, [scriptblock] $Measure) {
    if ($Minimum) { Sync-Setting "$Subject, at least" ([double] $Minimum) { [Math]::Min([double] $Minimum, [double] (& $Measure)) } }
}

function Get-Sum($Numbers) { ($Numbers | Measure-Object -Sum).Sum }

function Test-Hardware {
    $plan = $values.Hardware
    if ($plan.Release) {
        Sync-Setting 'Windows Server release' $plan.Release {
            if ((Get-CimInstance -ClassName Win32_OperatingSystem).Caption -match '20\d\d( R2)?') { $Matches[0] -replace ' ' }
        }
    }
    if ($plan.Edition) {
        Sync-Setting 'Edition' $plan.Edition {
            (Get-ItemProperty -Path 'HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion').EditionID -replace '^Server|Core?$'
        }
    }
    Test-Minimum 'Sockets' $plan.Sockets { @(Get-CimInstance -ClassName Win32_Processor).Count }
    Test-Minimum 'Cores' $plan.Cores { Get-Sum (Get-CimInstance -ClassName Win32_Processor).NumberOfCores }
    Test-Minimum 'Memory in GB' $plan.MemoryGB { (Get-Sum (Get-CimInstance -ClassName Win32_PhysicalMemory).Capacity) / 1gb }
}

function Write-Manual([string] $Subject, $Wanted) {
    if ($SkipManual) { return }
    if ($Wanted -and $Wanted -isnot [string]) { $Wanted = ConvertTo-Json -InputObject $Wanted -Compress }
    Write-Result 'not readable' $Subject $Wanted 'check by hand'
}

function Test-Adapter([string] $Subject, $Vm) {
    $adapters = @($Vm.NetworkAdapters | Where-Object { $_ })
    Sync-Setting "Adapters of $Subject without a planned switch" 0 {
        if ($adapters) { @($adapters | Where-Object { $values.Switches.Name -notcontains $_.SwitchName }).Count } else { 'no adapter' }
    }
    $planned = @($values.GuestVlans | ForEach-Object { [string] $_.Vlan } | Select-Object -Unique)
    if (-not $planned -or $planned -contains '') { return }
    Sync-Setting "VLANs of $Subject other than $($planned -join ', ')" '' {
        foreach ($setting in $adapters.VlanSetting) {
            if ([string] $setting.OperationMode -match 'Trunk|Private') { $setting.OperationMode }
            elseif ($planned -notcontains [int] $setting.AccessVlanId) { [int] $setting.AccessVlanId }
        }
    }
}

function Test-Replica {
    $index = Get-MachineIndex -Replicas
    foreach ($name in $values.Replicas) {
        if ($index.ByName[$name].Count -ne 1) { Write-MissingMachine $index $name; continue }
        $vm = $index.ByName[$name][0]
        Sync-Setting "Health of replica $name" 'Normal' { $vm.ReplicationHealth }
        Sync-Setting "Files of replica $name outside shared storage" '' { Get-LocalFile $vm }
        Test-Adapter "replica $name" $vm
    }
}

function Write-ManualList {
    foreach ($copy in $values.Copies) {
        # Hyper-V Replica is compared machine by machine.
        if ($copy.Kind -ne 'hyper-v-replica') { Write-Manual "Copy of $($copy.Workload)" $copy }
    }
    foreach ($group in $values.GuestClusters) { Write-Manual "Guest cluster of $($group.Workload)" $group }
    if ($values.GuestVlans) { Write-Manual 'VLANs of the guests on the physical switches' $values.GuestVlans }
    if ($values.GuestVlans | Where-Object { $null -eq $_.Vlan }) { Write-Manual 'VLANs of the machines' 'not in the parameter sheet' }
    foreach ($address in ($me.Addresses | Where-Object { $_.Vlan })) { Write-Manual "VLAN of $($address.Address) on the physical switches" "$($address.Vlan)" }
    if ($values.OrganizationalUnit) { Write-Manual 'Organizational unit of the hosts' $values.OrganizationalUnit }
    if ($values.Iscsi.ChapUser) { Write-Manual 'CHAP user' $values.Iscsi.ChapUser }
    if ($values.Witness.LocalAccount) { Write-Manual 'Account for the witness share' 'local' }
    foreach ($subject in $values.CheckByHand) { Write-Manual $subject }
    foreach ($step in $values.ManualSteps) { Write-Manual "Step $($step.Number)" $step.Title }
}

function Test-Machine {
    $index = Get-MachineIndex
    $placed = @{}
    foreach ($plan in $values.VirtualMachines) {
        $name = $plan.Name
        if ($index.ByName[$name].Count -ne 1) { Write-MissingMachine $index $name; continue }
        $vm = $index.ByName[$name][0]
        if ($plan.Apart) { $placed[$plan.Apart] += @($vm.ComputerName) }
        if (-not $plan.Off) { Sync-Setting "State of $name" 'Running' { $vm.State } }
        if ($plan.Processors) { Sync-Setting "Processors of $name" $plan.Processors { $vm.ProcessorCount } }
        if ($plan.MemoryGB) {
            $memory = [Math]::Round([double] $plan.MemoryGB, 1)
            Sync-Setting "Memory of $name in GB" $memory {
                if ($vm.DynamicMemoryEnabled) { [Math]::Min($memory, [double] $vm.MemoryMaximum / 1gb) }
                else { [Math]::Round([double] $vm.MemoryStartup / 1gb, 1) }
            }
        }
        Test-Minimum "Disks of $name in GB" $plan.DiskGB {
            $disks = Get-VMHardDiskDrive -VM $vm | ForEach-Object { Get-VHD -ComputerName $vm.ComputerName -Path $_.Path }
            [Math]::Ceiling((Get-Sum $disks.Size) / 1gb)
        }
        if ($plan.ShutsDown -or -not $values.SavesMemory) { Sync-Setting "Stop action of $name" 'ShutDown' { $vm.AutomaticStopAction } }
        else { Sync-Setting "Stop action of $name is TurnOff" $false { [string] $vm.AutomaticStopAction -eq 'TurnOff' } }
        Test-Adapter $name $vm
        if ($plan.Room) { Sync-Setting "Room of $name" $plan.Room { ($values.Hosts | Select-By Name $vm.ComputerName).Room } }
    }
    foreach ($group in ($placed.Keys | Sort-Object)) {
        $share = [Math]::Ceiling($placed[$group].Count / $values.Hosts.Count)
        Sync-Setting "Machines of $group on one host" $share { ($placed[$group] | Group-Object | Measure-Object -Property Count -Maximum).Maximum }
    }
}

if (-not $Site) { $Site = (Read-Plan | Where-Object { $_.Hosts.Name -contains $env:COMPUTERNAME }).Name }
if (-not $Site) { throw "values.json has no host named $env:COMPUTERNAME." }
$Check = $true
$results = Invoke-Step -Body {
    Test-Hardware
    foreach ($step in $values.Scripts) {
        try { & "$PSScriptRoot\$step" -Site $Site -Check }
        catch { Write-Result 'not readable' $step '' "$_" }
    }
    try { Test-Machine } catch { Write-Result 'not readable' 'Machines' '' "$_" }
    try { Test-Replica } catch { Write-Result 'not readable' 'Replicas' '' "$_" }
    Write-ManualList
}
$results
$counts = $results | Group-Object -Property Status | ForEach-Object { "$($_.Count) $($_.Name)" }
Write-Host "Checked on ${env:COMPUTERNAME}: $($counts -join ', '). Not included: the settings of other hosts, and the steps after the check."
if ($SkipManual) { Write-Host 'What has to be checked by hand was left out.' }
if ($results.Status -contains 'different') { exit 1 }
if ($results.Status -contains 'not readable') { exit 2 }
exit 0
