[CmdletBinding(SupportsShouldProcess = $true)]
param([Parameter(Mandatory = $true)] [string] $Site, [switch] $Check)
. "$PSScriptRoot\Common.ps1"
. "$PSScriptRoot\Disks.ps1"

function Get-PoolCategory {
    # S2D is tested only on request. Windows translates the names of Microsoft's four categories.
    $offered = @((Test-Cluster -List).Category | Select-Object -Unique)
    $english = 'Storage Spaces Direct', 'Inventory', 'Network', 'System Configuration'
    $japanese = '記憶域スペース ダイレクト', 'インベントリ', 'ネットワーク', 'システムの構成'
    foreach ($names in $english, $japanese) {
        if (-not ($names | Where-Object { $offered -notcontains $_ })) { return $names }
    }
    Write-Warning 'All categories are tested. Those for shared disks and for an existing cluster do not apply to S2D here.'
    $offered
}

function Initialize-Lun([string] $Id) {
    # Validation may pass over a blank disk, and its reservations would stay untested.
    Assert-Filled $Id 'Disk of each volume and of the witness'
    Assert-SingleLun $Id
    Assert-NoForeignData $Id
    if ((Get-Lun $Id).PartitionStyle -ne 'RAW') { return }
    if ($mode -eq 'Inspect') { Confirm-Action "$(Get-LunDescription $Id) has no partition table and will be INITIALISED. Is it free of data?" }
    Sync-PartitionStyle $Id "LUN $Id"
}

Invoke-Step -Body {
    # Validation exercises disks, so it never runs in a check or on an existing cluster.
    if ($Check) { return }
    if (Get-Cluster -ErrorAction SilentlyContinue) {
        if ($mode -ne 'Inspect') { Write-Warning 'The cluster exists. Validate it by hand in a maintenance window.' }
        return
    }
    $nodes = @(Get-NodeName)
    $isAccepted = { (Read-Note 'validated') -contains "$nodes" }
    $luns = @(@($values.Volumes.Disk) + $values.Witness.Disk | Where-Object { $_ })
    if (-not (& $isAccepted)) {
        foreach ($lun in $luns) { Initialize-Lun $lun }
        if ($mode -eq 'Inspect') { Confirm-Action 'Validation reserves and writes to shared LUNs. Are all LUNs that these hosts see unused elsewhere?' }
    }
    Sync-Setting 'Validation accepted' $true $isAccepted {
        $tests = @{}
        if ($values.Cluster.Pool) { $tests.Include = @(Get-PoolCategory) }
        $report = Test-Cluster -Node $nodes @tests
        Confirm-Action "Read $($report.FullName). Is it free of failures, and is every warning understood?"
        if ($luns) { Confirm-Action "Do its storage tests list all $($luns.Count) LUNs of this cluster as tested?" }
        Add-Note 'validated' "$nodes"
    }
}
