import { defineRule } from '#core/rules/rule.ts';
import { FloatingAddress, isBelow, Mount, Service } from '#kinds/common/index.ts';

const NFS_SERVER = /(?:^|:)(?:nfs|nfs-?(?:kernel-)?server|(?:nfs-)?ganesha(?:-nfsd)?)(?:\.service)?$/;
const STATE_DIR = '/var/lib/nfs';

export const rule = defineRule({
  id: 'nas/nfs-service-state-local',
  title: 'NFS service fails over without its recovery state',
  severity: 'warning',
  remedy:
    'Put the recovery state on storage that follows the NFS server: set nfs_shared_infodir of the nfsserver agent, or RecoveryBackend or RecoveryRoot in ganesha.conf. If it is already there, waive this finding.',
  sources: [
    { title: 'ocf_heartbeat_nfsserver(7), nfs_shared_infodir' },
    { title: 'ganesha-core-config(8), RecoveryBackend and RecoveryRoot' },
  ],
  appliesTo: [Service],
  check(service, { index }) {
    const software = service.agent ?? service.unit ?? '';
    if (!NFS_SERVER.test(software) || service.standbyIds.length === 0) return [];
    if (service.runsOn === 'all' && !index.all(FloatingAddress).some(({ followsId }) => followsId === service.id))
      return [];
    const isShared =
      service.parameters?.some(({ name }) => name === 'nfs_shared_infodir') ||
      index.all(Mount).some(({ path }) => isBelow(path, STATE_DIR));
    if (isShared) return [];
    const unless = software.includes('ganesha')
      ? 'ganesha.conf puts it on shared storage'
      : `${STATE_DIR} leads to shared storage`;
    return [
      {
        message: `${service.name} is an NFS server, and nothing shows that its recovery state fails over. Unless ${unless}, clients lose their locks at each failover.`,
      },
    ];
  },
});
