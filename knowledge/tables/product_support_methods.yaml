# What records say of methods that work beside or below a product; read after the other files, in the same way.
# option: copied-volumes (Storage Replica, the arrays), site-recovery, host-backup (of running machines), load-balancer
# (not-applicable: it is no method of its own for this product; the record says what it is good for), stretched-cluster (its machines in two locations)
- {product: sql-server, deployment: any, option: copied-volumes, says: supported, record: sql-storage-keeps-the-write-order}
- {product: exchange, deployment: any, option: copied-volumes, says: not-supported, record: exchange-is-not-copied-by-volume}
- {product: ad-domain-controller, deployment: any, option: copied-volumes, says: not-supported, record: old-controller-is-not-copied-by-volume}
- {product: sharepoint, deployment: any, option: copied-volumes, says: not-supported, record: sharepoint-volumes-are-not-replicated}
- {product: skype-for-business, deployment: any, option: copied-volumes, says: not-supported, record: skype-machines-are-not-replicated}
- {product: skype-for-business, deployment: [pool], option: stretched-cluster, says: not-supported, record: skype-pool-stays-in-one-place}
- {product: skype-for-business, deployment: any, option: stretched-cluster, says: not-supported, record: skype-machines-are-not-replicated}

- {product: file-server, deployment: [multi-master], option: hyper-v-replica, says: not-supported, record: dfs-member-is-not-replicated}
- {product: file-server, deployment: [multi-master], option: site-recovery, says: not-supported, record: dfs-member-is-not-replicated}
- {product: ad-domain-controller, deployment: any, option: site-recovery, says: not-supported, record: old-controller-does-not-go-to-azure}
- {product: skype-for-business, deployment: any, option: site-recovery, says: not-supported, record: skype-machines-are-not-replicated}
- {product: file-server, deployment: [multi-master], option: checkpoints, says: not-supported, record: dfs-member-no-checkpoints}

- {product: sharepoint, deployment: any, option: site-recovery, says: supported, record: sharepoint-goes-to-azure}
- {product: exchange, deployment: [standalone], option: site-recovery, says: supported, record: exchange-listed-for-replica}
- {product: sql-server, deployment: any, option: site-recovery, says: supported, record: site-recovery-lists-the-product}
- {product: ad-domain-controller, deployment: any, option: site-recovery, says: supported, record: site-recovery-lists-the-product}
- {product: dns-server, deployment: any, option: site-recovery, says: supported, record: site-recovery-lists-the-product}

- {product: sharepoint, deployment: any, option: host-backup, says: not-supported, record: sharepoint-is-not-backed-up-while-running}
- {product: exchange, deployment: any, option: host-backup, says: supported, record: exchange-backup-is-exchange-aware}
- {product: sql-server, deployment: any, option: host-backup, says: supported, record: sql-snapshots-need-vss}
- {product: ad-domain-controller, deployment: any, option: host-backup, says: supported, record: controllers-are-backed-up-inside}

- {product: exchange, deployment: any, option: load-balancer, says: not-applicable, record: exchange-balancer-directs-clients}
- {product: ad-domain-controller, deployment: any, option: load-balancer, says: not-applicable, record: clients-find-a-controller-themselves}
- {product: skype-for-business, deployment: any, option: load-balancer, says: not-applicable, record: skype-pool-is-balanced}
- {product: sharepoint, deployment: any, option: load-balancer, says: not-applicable, record: balancer-stands-before-the-farm}
- {product: dynamics, deployment: any, option: load-balancer, says: not-applicable, record: balancer-stands-before-the-farm}
- {product: remote-desktop-broker, deployment: any, option: load-balancer, says: not-applicable, record: balancer-stands-before-the-farm}
- {product: remote-desktop-session-host, deployment: any, option: load-balancer, says: not-applicable, record: balancer-stands-before-the-farm}

- {product: remote-desktop-session-host, deployment: any, option: guest-cluster, says: not-applicable, record: product-has-no-clustered-role}
- {product: dns-server, deployment: [multi-master], option: guest-cluster, says: not-applicable, record: product-has-no-clustered-role}
