import type { DrawContext } from '#kinds/contract/kind.ts';
import type { DiagramPart } from '#diagram/model/diagram.ts';
import { Mount, Service, Standby } from '../model/elements/index.ts';
import { belongsToEnd, machinesOf, isWholeEnd, takeoverLabels } from '../model/services/standbys.ts';

/** A dashed line from production to its standby. Until a takeover, what runs on the standby is drawn as idle. */
export function standbyParts({ index, simulation }: DrawContext): DiagramPart[] {
  return index.all(Standby).flatMap((link): DiagramPart[] => {
    const { id: elementId, standbyId, productionId } = link;
    const [standby, isTakenOver] = [index.get(standbyId), simulation.failed.has(elementId)];
    const label = [link.name, ...(isTakenOver ? ['has taken over'] : takeoverLabels(link))].filter(Boolean);
    const idle =
      !standby || isTakenOver
        ? []
        : [
            standbyId,
            ...(isWholeEnd(standby, index) ? machinesOf(standby, index) : []),
            ...[...index.all(Service), ...index.all(Mount)].flatMap((one) =>
              belongsToEnd(one, standby, index) ? one.id : [],
            ),
          ];
    return [
      {
        part: 'link',
        elementId,
        from: productionId,
        to: standbyId,
        meaning: 'plain',
        heads: 'forward',
        line: 'dashed',
        label,
        docs: { label: label.join('\n') },
      },
      ...idle.map((id): DiagramPart => ({ part: 'mark', elementId: id, isIdle: true })),
    ];
  });
}
