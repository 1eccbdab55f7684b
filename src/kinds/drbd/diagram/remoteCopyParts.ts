import { Resource, RemoteCopy } from '../model/elements.ts';
import type { DrawContext, ViewContext } from '#kinds/contract/kind.ts';
import type { DiagramPart } from '#diagram/model/diagram.ts';
import { isBehind, isReceiving, isServing } from '../simulation/remoteStates.ts';
import { diskfulReplicas } from '../model/diskfulReplicas.ts';
import { REMOTE_COPY, Disk, mayName, standbyRowOn, takeoverLabels } from '#kinds/common/index.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import type { RowState } from '#diagram/model/cardParts.ts';
import { workloadAt } from '../model/remoteCopies.ts';

/** Marks the disks of a remote copy, and draws one dashed line to them from the cluster. */
export function remoteCopyParts(copy: RemoteCopy, context: DrawContext): DiagramPart[] {
  const { index, managers } = context;
  const name = mayName(copy.resourceId, context)
    ? `DRBD ${index.find(Resource, copy.resourceId)?.resourceName}`
    : 'DRBD';
  const serves = isServing(copy, context);
  const sourceId = diskfulReplicas(copy.resourceId, index)[0]?.serverId ?? copy.serverId;
  const label = [`${name}, protocol A`, ...takeoverLabels(copy)];
  const all = index.by(RemoteCopy, 'serverId', copy.serverId);
  const startedIds = new Set(
    all[0] === copy ? workloadAt(all, context).started.map(({ elementIds }) => elementIds[0]) : [],
  );
  return [
    ...[...startedIds].flatMap((id) => standbyRowOn(copy.serverId, index.get(id), context)),
    ...index
      .by(Disk, 'serverId', copy.serverId)
      .map(({ id }): DiagramPart => ({ part: 'mark', elementId: id, fillInDocs: true })),
    {
      part: 'mark',
      elementId: copy.serverId,
      role: serves ? 'active' : 'passive',
      roleName: serves ? 'Master' : 'Standby',
      roleTitle: serves ? 'Master' : 'Standby',
    },
    ...copy.disks.flatMap(({ volumeId, backingId: elementId }): DiagramPart[] => [
      { part: 'annotation', elementId, detail: name, usedAs: name, state: stateOf(copy, context) },
      { part: 'annotation', elementId, detail: REMOTE_COPY },
      { part: 'mark', elementId, access: serves ? 'read-write' : 'none', isSecondary: !serves },
      { part: 'stand-in', elementId: volumeId, serverId: copy.serverId, drawnAs: elementId },
    ]),
    {
      part: 'link',
      elementId: copy.id,
      from: managerOn(sourceId, managers)?.elementId ?? sourceId,
      to: copy.serverId,
      meaning: 'plain',
      line: 'dashed',
      heads: 'forward',
      label,
      isCut: !isReceiving(copy, context),
      docs: { label: label.join('\n') },
    },
  ];
}

function stateOf(copy: RemoteCopy, context: ViewContext): RowState {
  if (context.simulation.failed.has(copy.serverId)) return { word: 'offline', tone: 'bad' };
  if (isServing(copy, context)) return { word: 'Primary', tone: 'active' };
  return isBehind(copy, context) ? { word: 'behind', tone: 'caution' } : { word: 'standby', tone: 'standby' };
}
