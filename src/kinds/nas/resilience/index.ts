import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA } from '#core/model/element.ts';
import type { RecoveryPhase } from '#core/resilience/report.ts';
import { fail, succeed } from '#core/result.ts';
import { activeHosts, ANY_CLIENT, candidateServersOf, currentHost, Mount } from '#kinds/common/index.ts';
import type { KindResilience, ServedStorage } from '#kinds/contract/kindResilience.ts';
import { Export, Filer, NfsServer } from '../model/elements.ts';
import { DEFAULT_GRACE_SECONDS, nfsHostOf } from '../model/nfsHosts.ts';
import { sharedDaemonOf } from '../model/sharedDaemon.ts';
import { hardware } from './hardware.ts';

export const resilience: KindResilience = {
  hardware,
  volumeTraits: (element) => (isA(Export, element) ? { path: 0, size: 0, fsid: 0 } : undefined),
  componentClass: (element) => (isA(Filer, element) ? (element.heads === 'pair' ? 'array' : 'controller') : undefined),
  assumedConnection: (filer, index) =>
    isA(Filer, filer) && filer.networkId === undefined
      ? {
          serverIds: index.by(Export, 'filerId', filer.id).flatMap(({ clientIds }) => clientIds),
          networkIds: [],
          purpose: 'storage',
          fieldsFor: (networkId) => ({ networkId }),
        }
      : undefined,
  servedStorage: (element, { index }) => (isA(Export, element) ? servedExport(element, index) : undefined),
  recoveryPhases: ({ subject, after, moves, assumptions }) =>
    subject.stack.flatMap((storage): RecoveryPhase[] => {
      const server = isA(Export, storage) ? nfsHostOf(storage, after.index) : undefined;
      const sourceIds = after.paths.restsOn(storage.id);
      const hasMoved = moves.some(({ element }) => isA(Mount, element) && sourceIds.includes(element.sourceId ?? ''));
      if (!isA(NfsServer, server) || !hasMoved) return [];
      const start = server.implementation === 'kernel' ? assumptions.nfsStartSeconds : assumptions.startSeconds;
      // The instances of a shared daemon are already running.
      const isRunning = Boolean(sharedDaemonOf(server, after.index));
      return [
        ...(isRunning ? [] : [{ phase: 'start', seconds: start, basis: 'assumed, for the NFS server' } as const]),
        { phase: 'clients', seconds: server.graceSeconds ?? DEFAULT_GRACE_SECONDS, basis: 'NFS grace period' },
      ];
    }),
  whyWritesAreLost: (storage, lostServerId, view) => {
    if (!isA(Export, storage) || storage.commit === 'sync') return undefined;
    const server = nfsHostOf(storage, view.index);
    const mount = isA(NfsServer, server) ? view.index.find(Mount, server.mountId) : undefined;
    const isLost = (mount ? currentHost(mount, view).serverId : storage.filerId) === lostServerId;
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

function servedExport(served: Export, index: DesignIndex): ServedStorage {
  const host = nfsHostOf(served, index);
  const mount = isA(NfsServer, host) ? index.find(Mount, host.mountId) : undefined;
  return {
    access: 'network',
    serverIds: mount ? candidateServersOf(mount) : [],
    hostsIn: (view) => {
      if (view.offerOf(served.id, ANY_CLIENT).access === 'none') return [];
      return mount ? activeHosts(mount, view) : [served.filerId];
    },
    userIn: () => ANY_CLIENT,
  };
}
