import { isA, type ElementBase } from '../../../../core/model/element.ts';
import type { FstabEntry } from '../../../../formats/fstab/parseFstab.ts';
import { Mount, type Server } from '../../index.ts';
import { Export } from '../../../nas/index.ts';
import type { ImportContext } from './context.ts';

/** A line of fstab, or the parameters of a Filesystem resource. */
export type MountRequest = FstabEntry;

export function isBindMount({ options }: MountRequest): boolean {
  return options.includes('bind') || options.includes('rbind');
}

/** Adds a mount on the first server, with the others as standby servers. Without storage, its source is unknown. */
export function addMount(
  { draft }: ImportContext,
  request: MountRequest,
  servers: readonly Server[],
  storage: ElementBase | undefined,
): Mount {
  const { target, at } = request;
  const [serverId = '', ...standbyIds] = servers.map(({ id }) => id);
  const path = target.length > 1 && target.endsWith('/') ? target.slice(0, -1) : target;
  const mount = draft.add(
    Mount,
    { name: path, at },
    { serverId, standbyIds, sourceId: storage?.id, path, options: [] },
    storage ? [] : ['sourceId'],
  );
  const options = request.options.filter((option) => option !== 'defaults');
  draft.set(
    mount,
    'options',
    isA(Export, storage) ? nfsOptions(options, storage) : options.filter((one) => !isImplied(one, request)),
    at,
  );
  return mount;
}

/** The options that the volume of a GlusterFS mount determines. */
function isImplied(option: string, { fsType }: MountRequest): boolean {
  return fsType.endsWith('glusterfs') && /^(?:_netdev$|backup-volfile-servers=|backupvolfile-server=)/.test(option);
}

/** A mount of an export gets the settings of the export, and `noatime` and `nosuid` unless it overrides them. */
function nfsOptions(options: readonly string[], { recovery, version, security, transport }: Export): readonly string[] {
  const implied = [
    '_netdev',
    'noatime',
    'nosuid',
    recovery,
    `nfsvers=${version}`,
    `vers=${version}`,
    `sec=${security}`,
    `proto=${transport}`,
    transport,
  ];
  return [
    ...options.filter((option) => !implied.includes(option)),
    ...(options.some((option) => /^(?:no)?atime$/.test(option)) ? [] : ['atime']),
    ...(options.some((option) => /^(?:no)?suid$/.test(option)) ? [] : ['suid']),
  ];
}
