# Server models from which hosts are proposed. Every combination within a model can be ordered.
# memory_gb is installed memory; from 128 GB a socket on, it fills 8 or 12 channels alike.
# drives and drive_gb are the capacity drives for Storage Spaces Direct (1 TB = 1000 GB);
# hdd_gb are the sizes of hard disks, which get cache drives besides.
- name: 1S
  sockets: 1
  cores_per_socket: [8, 12, 16, 24, 32]
  memory_gb: [64, 128, 192, 256, 384, 512, 768, 1024]
  drives: [4, 6, 8, 10, 12]
  drive_gb: [960, 1920, 3840, 7680, 15360]
  hdd_gb: [4000, 8000, 12000, 16000, 20000]
- name: 2S
  sockets: 2
  cores_per_socket: [8, 12, 16, 24, 32, 48, 64]
  memory_gb: [256, 384, 512, 768, 1024, 1536, 2048, 2304, 3072, 4096]
  drives: [4, 6, 8, 10, 12, 14, 16, 18, 20, 22, 24]
  drive_gb: [960, 1920, 3840, 7680, 15360]
  hdd_gb: [4000, 8000, 12000, 16000, 20000]
