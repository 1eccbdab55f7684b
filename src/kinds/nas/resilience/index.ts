import { isA } from '../../../core/model/element.ts';
import type { RecoveryPhase } from '../../../core/resilience/report.ts';
import { fail, succeed } from '../../../core/result.ts';
import { currentHost, Mount } from '../../common/index.ts';
import type { KindResilience } from '../../contract/kindResilience.ts';
import { Export, Filer, NfsServer } from '../model/elements.ts';
import { nfsHostOf } from '../model/nfsHosts.ts';

/** nfs.conf(5), grace-time. */
const DEFAULT_GRACE = 90;

export const resilience: KindResilience = {
  componentClass: (element) => (isA(Filer, element) ? (element.heads === 'pair' ? 'array' : 'controller') : undefined),
  recoveryPhases: ({ subject, after, moves }) =>
    subject.stack.flatMap((storage): RecoveryPhase[] => {
      const server = isA(Export, storage) ? nfsHostOf(storage, after.index) : undefined;
      const sourceIds = after.paths.restsOn(storage.id);
      const hasMoved = moves.some(({ element }) => isA(Mount, element) && sourceIds.includes(element.sourceId ?? ''));
      if (!isA(NfsServer, server) || !hasMoved) return [];
      return [{ phase: 'clients', seconds: server.graceSeconds ?? DEFAULT_GRACE, basis: 'NFS grace period' }];
    }),
  whyWritesAreLost: (storage, lostServerId, view) => {
    if (!isA(Export, storage) || storage.commit === 'sync') return undefined;
    const server = nfsHostOf(storage, view.index);
    const mount = isA(NfsServer, server) ? view.index.find(Mount, server.mountId) : undefined;
    const isLost = mount && currentHost(mount, view).serverId === lostServerId;
    return isLost
      ? `${storage.name} is exported with async, so the writes in the memory of the server are lost.`
      : undefined;
  },
  capacity: (element, { index }) =>
    isA(Export, element) && isA(Filer, nfsHostOf(element, index))
      ? {
          rawBytes: fail('The disks of the filer are not part of the design.'),
          usableBytes: element.size === undefined ? fail('The export has no size.') : succeed(element.size),
          resyncSeconds: fail('The filer rebuilds its own disks.'),
        }
      : undefined,
};
