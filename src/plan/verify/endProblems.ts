import type { ElementId } from '#core/model/element.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { isStandIn } from '../unknownValues.ts';
import { inEffect, type HostItems, type Item } from './hostItems.ts';
import { runningStateOf } from './runningStateOf.ts';
import { isAutomatic, POOL, type SystemState } from './systemState.ts';

/** What the hosts have at the end of a plan that the target does not, or the reverse, as sentences. */
export function endProblems(
  reached: SystemState,
  [start, target]: readonly [SystemState, SystemState],
  context: ChangeContext,
  nameOf: (hostId: ElementId) => string,
): readonly string[] {
  return [...reached].flatMap(([hostId, items]) => {
    // A host that leaves keeps what it has.
    if (hostId !== POOL && !context.after.hostNames.has(hostId)) return [];
    const [now, first, wanted] = [items, start.get(hostId), target.get(hostId)].map(inEffect);
    return [...new Map([...(now ?? []), ...(wanted ?? [])])].flatMap(([key, item]) => {
      const [is, was, should] = [now, first, wanted].map((one) => one?.get(key));
      if (is?.value === should?.value || !isCompared(key, item, [hostId, items], context)) return [];
      if (is?.value === was?.value && mayStay(key, was, should, context)) return [];
      if (!should && !was && /^(?:port|unit) /.test(key)) return [];
      const verb = !is ? 'would be missing' : should ? 'would differ from the target' : 'would be left over';
      return `${hostId === POOL ? 'In GlusterFS' : `On ${nameOf(hostId)}`}, the ${NOUNS[key.split(' ', 1).join()]}${key.replace(/^\S+/, '')} ${verb}.`;
    });
  });
}

const NOUNS: Readonly<Record<string, string>> = {
  file: 'file',
  hosts: 'line of /etc/hosts',
  fstab: 'line of /etc/fstab for',
  exports: 'export',
  corosync: 'Corosync setting',
  drbd: 'DRBD setting',
  mount: 'mount',
  unit: 'running unit',
  package: 'package',
  port: 'open port',
  peer: 'peer',
  brick: 'brick',
};

/** False for what depends on a value that an import lacks, and for a mount that systemd makes on demand. */
function isCompared(
  key: string,
  { ownerIds }: Item,
  [hostId, items]: readonly [ElementId, HostItems],
  { before, after }: ChangeContext,
): boolean {
  const line = items.get(`fstab ${key.replace(/^mount /, '')}`);
  if (line && !isAutomatic(line.value)) return false;
  // A step installs these files only if the host's own settings call for them.
  if (/^file .*\/(?:quorate-timeout\.conf|zz-quorate\.cnf)$/.test(key)) return false;
  if (key.startsWith('port ')) return !isStandIn(key.split(' ').at(-1) ?? '', { before, after });
  const lacksAddress = (id: ElementId): boolean =>
    [before, after].some(({ index }) => {
      const element = index.get(id);
      return (
        element !== undefined &&
        unknownFields(element, index.design).some((field) => field === 'ip' || field === 'hostName')
      );
    });
  // A filer resolves names in its own way.
  const isKnown = ownerIds.length > 0 && !ownerIds.some(lacksAddress) && after.deployment.hostIds.includes(hostId);
  return !key.startsWith('hosts ') || isKnown;
}

/** What a plan leaves as it is on purpose. */
function mayStay(
  key: string,
  was: Item | undefined,
  should: Item | undefined,
  { before, after }: ChangeContext,
): boolean {
  const ownerIds = (was ?? should)?.ownerIds ?? [];
  // Packages with their own files, ports, the drop-ins of a service that no longer runs here, and the disk of a former brick.
  if (
    !should &&
    (/^(?:package|port|drbd global) |^file \/etc\/drbd\.conf$|^file .*(?:\.service\.d\/quorate|quorate-libvirt\.conf$)/.test(
      key,
    ) ||
      (/^(?:fstab|mount) /.test(key) &&
        runningStateOf(before).bricks.some(({ elementIds: [id = ''] }) => ownerIds.includes(id))))
  )
    return true;
  // An imported host has its own versions of the files that the import does not read, and its own names for an address.
  return after.index.design.imported !== undefined && /^hosts |^file .*(?:lvmlocal|quorate-mounts)\.conf$/.test(key);
}
