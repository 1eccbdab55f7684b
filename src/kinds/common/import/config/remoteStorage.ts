import type { ElementBase } from '../../../../core/model/element.ts';
import type { SourceLine } from '../../../../core/model/imported.ts';
import type { Server } from '../../index.ts';
import type { GlusterImport } from '../../../gluster/import/config/importGluster.ts';
import type { NasImport } from '../../../nas/import/config/importNas.ts';
import type { SanImport } from '../../../san/import/config/importSan.ts';
import type { MountRequest } from './addMount.ts';

/** The storage that other machines provide, for the mounts that use it. */
export interface RemoteStorage {
  readonly nas: NasImport;
  /** The export or GlusterFS volume of a mount, added if no other file describes it. Undefined for a block device. */
  find(request: MountRequest, clients: readonly Server[]): ElementBase | undefined;
  /** Gives the servers access to the storage, if it is a LUN. */
  connect(storage: ElementBase, servers: readonly Server[], at: SourceLine): void;
}

export function createRemoteStorage(san: SanImport, nas: NasImport, gluster: GlusterImport): RemoteStorage {
  return {
    nas,
    connect: san.connect,
    find: ({ source, fsType, options, at }, clients) => {
      const [, bracketed, plain, path] = /^(?:\[([^\]]+)\]|([^/:]+)):(.+)$/s.exec(source) ?? [];
      const host = bracketed ?? plain;
      if (host === undefined || path === undefined) return undefined;
      if (/^(?:fuse\.)?glusterfs$/.test(fsType)) return gluster.mount({ host, path, options, at }, clients);
      return /^nfs4?$/.test(fsType) ? nas.mount({ host, path, options, at }, clients) : undefined;
    },
  };
}
