// Sound collections that Quorate did not generate. They use other agents and layouts than a bundle does.
import { editedFiles, type FileEdits } from './editedFiles.ts';
import { FORMAT_SAMPLES } from './formatSamples.ts';
import { AS_GFS2, WITH_DLM } from './runningCluster.ts';

export type Files = Readonly<Record<string, string>>;

/** The running cluster with other resources in place of its database. */
export function clusterWith(primitives: readonly string[], members: string, more: FileEdits = {}): Files {
  return editedFiles({
    'crm.txt': [
      ['primitive db systemd:mariadb', primitives.map((one) => `primitive ${one}`).join('\n')],
      ['g_db fs vip db', `g_db ${members}`],
    ],
    ...more,
  });
}

export const NFS_DAEMON = 'nfsd nfsserver params nfs_shared_infodir=/srv/db/state';

export const exportTo = (id: string, clients: string, options = 'rw,no_root_squash'): string =>
  `${id} exportfs params directory=/srv/db/docs fsid=7 clientspec="${clients}" options="${options}"`;

const CLIENT = {
  'hosts/web/etc/fstab': '192.0.2.10:/srv/db/docs /docs nfs4 hard,nfsvers=4.2 0 0\n',
  'hosts/web/etc/hosts': '192.0.2.31 web\n',
};

export const HAND_MADE: Readonly<Record<string, Files>> = {
  'a database': editedFiles({
    'status.txt': FORMAT_SAMPLES['crm-mon'],
    'drbd.txt': FORMAT_SAMPLES['drbd-status'],
    'hosts/oak/etc/hosts': FORMAT_SAMPLES.hosts,
  }),
  'exports to subnets': clusterWith(
    [NFS_DAEMON, exportTo('lan', '192.0.2.0/24'), exportTo('guests', '198.51.100.0/24', 'ro,crossmnt')],
    'fs nfsd lan guests vip',
    CLIENT,
  ),
  'an export to two hosts, with the NFS unit': clusterWith(
    ['nfsd systemd:nfs-server', exportTo('docs', '192.0.2.31 192.0.2.32')],
    'fs nfsd docs vip',
  ),
  'a cloned NFS daemon': clusterWith(
    ['nfsd systemd:nfs-server\nclone c_nfsd nfsd', exportTo('docs', '192.0.2.31')],
    'fs docs vip',
    CLIENT,
  ),
  'an exports file': clusterWith([NFS_DAEMON], 'fs nfsd vip', {
    'hosts/oak/etc/exports': '/srv/db/docs web(rw,no_root_squash,fsid=7)\n',
    ...CLIENT,
  }),
  'older agents': editedFiles({
    'crm.txt': [
      ['primitive fs ', 'primitive vg LVM params volgrpname=shop\nprimitive fs '],
      ['"/dev/drbd0"', '"/dev/shop/db" options="noatime,discard"'],
      ['IPaddr2', 'IPaddr'],
      ['systemd:mariadb', 'mysql params datadir=/srv/db/mysql\nprimitive app lsb:shop'],
      ['g_db fs vip db', 'g_db vg fs vip db app meta migration-threshold=3'],
      ['stonith-enabled=true', 'stonith-enabled=true stonith-timeout=90'],
    ],
  }),
  'an iSCSI target': editedFiles({
    'crm.txt': [
      [
        'fs Filesystem params device="/dev/drbd0" directory="/srv/db" fstype=xfs',
        'target iSCSITarget params iqn=iqn.2024-05.org.example:db',
      ],
      ['systemd:mariadb', 'iSCSILogicalUnit params target_iqn=iqn.2024-05.org.example:db lun=1 path=/dev/drbd0'],
      ['fs vip db', 'target db vip'],
    ],
  }),
  GFS2: editedFiles({
    'r0.res': [['net {', 'net {\n    allow-two-primaries yes;']],
    'crm.txt': [
      ...AS_GFS2,
      WITH_DLM,
      ['master-max=1', 'master-max=2'],
      ['systemd:mariadb', 'systemd:shop'],
      ['stonith-enabled=true', 'stonith-enabled=true no-quorum-policy=freeze'],
    ],
  }),
  'a LUN with SBD': editedFiles({
    'crm.txt': [
      [
        'property ',
        'primitive poison stonith:fence_sbd params devices=/dev/mapper/logs\nproperty stonith-timeout=120 ',
      ],
    ],
    'hosts/oak/multipath.txt': FORMAT_SAMPLES['multipath-list'],
    'hosts/elm/multipath.txt': FORMAT_SAMPLES['multipath-list'],
    'sbd.txt': FORMAT_SAMPLES.sbd.replace('=20', '=40'),
  }),
  GlusterFS: {
    'info.txt': FORMAT_SAMPLES['gluster-text'].replace('fd00::3', 'ash'),
    'hosts/oak/etc/fstab': '/dev/sdc1 /bricks/images xfs noatime 0 0\n',
    'hosts/web/etc/fstab': 'oak:/images /images glusterfs _netdev,backup-volfile-servers=elm 0 0\n',
  },
};
