import type { ElementBase } from '#core/model/element.ts';
import { quoted } from '#formats/config/source.ts';
import type { FstabEntry } from '#formats/fstab/parseFstab.ts';
import { Mount, type Server } from '../../model/elements/index.ts';
import type { ImportContext } from './context.ts';

/** A line of fstab, or the parameters of a Filesystem resource. */
export type MountRequest = FstabEntry;

export function isBindMount({ options }: MountRequest): boolean {
  return options.includes('bind') || options.includes('rbind');
}

/** Adds a mount on the first server, with the others as standby servers. Without storage, its source is unknown. */
export function addMount(
  { draft, storage: { providers } }: ImportContext,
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
  if (!storage) draft.setUnmanaged(mount, false);
  const options = request.options.filter((option) => option !== 'defaults');
  draft.set(
    mount,
    'options',
    providers.map((one) => storage && one.mountOptions?.(storage, options)).find(Boolean) ?? options,
    at,
  );
  return mount;
}

/** The remark about a mount whose source a design cannot express. */
export function externalMessage({ source, target, fsType }: MountRequest): string {
  const type = fsType === '' ? '' : ` of type ${quoted(fsType)}`;
  return `A design has no storage like ${quoted(source)}${type}, so ${target} was imported as external storage that is assumed to work.`;
}
