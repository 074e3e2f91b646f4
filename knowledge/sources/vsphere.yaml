# Sources on the move from vSphere, and those that the words of vSphere rest on.

- id: vsphere-fault-tolerance
  title: "Virtual Infrastructure JSON API: VirtualMachineFaultToleranceState"
  publisher: Broadcom (VMware)
  url: https://developer.broadcom.com/xapis/virtual-infrastructure-json-api/latest/data-structures/VirtualMachineFaultToleranceState
  edition: "2025"
  read_on: 2026-11-23

- id: vsphere-admission-control
  title: "Virtual Infrastructure JSON API: ClusterFailoverResourcesAdmissionControlPolicy"
  publisher: Broadcom (VMware)
  url: https://developer.broadcom.com/xapis/virtual-infrastructure-json-api/latest/data-structures/ClusterFailoverResourcesAdmissionControlPolicy
  edition: "2025"
  read_on: 2026-11-23

- id: vsphere-cluster-services
  title: "vSphere Web Services API: ClusterComputeResourceVcsSlots"
  publisher: Broadcom (VMware)
  url: https://developer.broadcom.com/xapis/vsphere-web-services-api/latest/vim.ClusterComputeResource.VcsSlots.html
  edition: "2025"
  read_on: 2026-11-23

- id: vsphere-distributed-switch
  title: "VMware Storage Policy API: DistributedVirtualSwitch"
  publisher: Broadcom (VMware)
  url: https://developer.broadcom.com/xapis/vmware-storage-policy-api/8.0U2/vim.DistributedVirtualSwitch.html
  edition: "2023"
  read_on: 2026-11-23

- id: move-vmstorage
  title: Move-VMStorage
  url: https://learn.microsoft.com/powershell/module/hyper-v/move-vmstorage
  edition: "2016-12-20"
  read_on: 2026-11-23

- id: windows-admin-center-clusters
  title: Manage Failover Clusters with Windows Admin Center
  url: https://learn.microsoft.com/windows-server/manage/windows-admin-center/use/manage-failover-clusters
  edition: "2022-02-28"
  read_on: 2026-11-23

- id: bitlocker-recovery-overview
  title: BitLocker recovery overview
  url: https://learn.microsoft.com/windows/security/operating-system-security/data-protection/bitlocker/recovery-overview
  edition: "2024-06-18"
  read_on: 2027-01-10

- id: suspend-bitlocker
  title: Suspend-BitLocker
  url: https://learn.microsoft.com/powershell/module/bitlocker/suspend-bitlocker
  edition: "2016-12-20"
  read_on: 2027-01-10
