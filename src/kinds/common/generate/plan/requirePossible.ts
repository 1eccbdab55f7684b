import { ConfigProblem } from '#bundle/files/configProblem.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { describeUnknown } from '#core/rules/describeUnknown.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { isFloating } from '../../model/storage/dataMount.ts';
import { Filesystem } from '../../model/elements/filesystem.ts';
import { Mount } from '../../model/elements/mount.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import { servicesIn } from '../../model/services/servicesOn.ts';
import { isOtherVolume } from './findMoves.ts';
import { isInPacemaker } from './unitSteps.ts';

/** @throws ConfigProblem for a change to an address, mount or filesystem that has no steps. */
export function requirePossible(context: ChangeContext): void {
  const { before, after } = context;
  for (const address of after.index.all(FloatingAddress))
    if (!before.index.get(address.id)) requireSubnet(address, after);
  for (const filesystem of after.index.all(Filesystem)) requireSameFormat(filesystem, context);
  for (const mount of after.index.all(Mount)) requireSameManager(mount, context);
}

function requireSameFormat({ id, backingId, fsType }: Filesystem, { before, after, changes }: ChangeContext): void {
  const old = before.index.find(Filesystem, id);
  if (old?.backingId !== backingId) return;
  const way =
    'Create a filesystem on new storage and make it the source of the mount. That plan has the steps for the copy.';
  if (old.fsType !== fsType)
    throw new ConfigProblem(`An existing ${old.fsType} filesystem cannot become ${fsType}. ${way}`, id, 'fsType');
  const layerIds = [id, backingId, ...after.paths.restsOn(backingId)];
  const isResized = changes.some((change) => layerIds.includes(change.id) && change.fields.includes('size'));
  const shrinks = isResized && (after.paths.sizeOf(id) ?? Infinity) < (before.paths.sizeOf(id) ?? 0);
  if (shrinks && /^(?:xfs|gfs2|ocfs2)$/.test(fsType) && !unknownFields(old, before.index.design).includes('fsType'))
    throw new ConfigProblem(`An existing ${fsType} filesystem cannot be shrunk. ${way}`, id, 'size');
}

/** The services on a mount would be without their data while one way of mounting it replaces another, unless they stop for a copy. */
function requireSameManager(mount: Mount, context: ChangeContext): void {
  const { before, after } = context;
  if (isOtherVolume(before.index.find(Mount, mount.id)?.sourceId, mount.sourceId, context)) return;
  const [service] = servicesIn(mount, after.index).filter(({ id }) => before.index.get(id));
  const [from, to] = [before, after].map((side) => {
    const own = side.index.find(Mount, mount.id);
    if (!own || !isInPacemaker(own.id, side)) return own && 'mounted outside Pacemaker';
    return isFloating(own) ? 'a failover resource' : 'a cloned resource';
  });
  if (!service || from === undefined || from === to) return;
  const message = `This mount is ${from}, and would become ${to} while ${service.name} uses it. The plan does not cover that. Stop the service, make the change by hand, and collect the configuration again.`;
  throw new ConfigProblem(message, mount.id, 'standbyIds');
}

/** The subnet gives a virtual IP address its prefix length, which a guess would get wrong. */
function requireSubnet({ networkId }: FloatingAddress, { index }: ChangeSide): void {
  const network = index.get(networkId);
  if (!network || !unknownFields(network, index.design).includes('cidr')) return;
  const message = `The new virtual IP address requires a value that the imported files do not specify: ${describeUnknown(network, ['cidr'], index)}. Enter it in the target.`;
  throw new ConfigProblem(message, network.id, 'cidr');
}
