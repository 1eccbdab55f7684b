import { inSequence } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { firstUnusedName } from '#core/edits/unused.ts';
import { allow, choiceOf, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { ElementBase } from '#core/model/element.ts';
import { laterStep } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { Cluster, FenceDevice } from '../model/elements.ts';
import { fenceLevelOf } from '../model/fenceAlternatives.ts';
import { isReactor } from '../model/managers.ts';
import { memberServers } from '../model/memberServers.ts';

/** A fence device that is dropped on a LUN is SBD, for the clusters that could use the LUN. Undefined for other elements. */
export function dropOnSharedDisk(disk: ElementBase, context: EditContext): Verdict | undefined {
  return choiceOf(context.index.all(Cluster).map((cluster) => attachSbdDisk(cluster, disk, context)));
}

/** Makes a LUN a disk of the cluster's SBD device, which is added as the last fencing level if there is none, and maps it to all nodes. */
export function attachSbdDisk(cluster: Cluster, disk: ElementBase, context: EditContext): Verdict | undefined {
  const { index } = context;
  const nodeIds = memberServers(index, cluster.id).map(({ id }) => id);
  if (disk.type !== 'lun' || isReactor(cluster) || nodeIds.length === 0) return undefined;
  const user = index.referrers(disk.id).find(({ spec }) => spec.to === 'storage')?.element;
  if (user) return refuse(`${disk.name} is in use by ${user.name}. SBD needs a LUN of its own.`);
  const devices = index.by(FenceDevice, 'clusterId', cluster.id);
  const known = devices.find(({ agent }) => agent === 'fence_sbd');
  const attach = buildEdit(index.catalog, (builder) => {
    if (known) return builder.patch(known, { diskIds: [...(known.diskIds ?? []), disk.id] });
    const name = firstUnusedName(builder.index, (at) => (at === 0 ? 'sbd' : `sbd_${at + 1}`));
    const level = devices.length > 0 ? { level: Math.max(...devices.map(fenceLevelOf)) + 1 } : {};
    const fields = { clusterId: cluster.id, agent: 'fence_sbd', ip: '', delay: 0, ...level } as const;
    builder.add(FenceDevice, name, { ...fields, targetIds: nodeIds, diskIds: [disk.id] });
  });
  return allow(
    `Use ${disk.name} as an SBD disk of ${cluster.name}`,
    inSequence([attach, ...nodeIds.map((id) => laterStep(context, (later) => later.link(disk.id, id)))]),
  );
}
