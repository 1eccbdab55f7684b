import type { DesignIndex } from '../../core/model/designIndex.ts';
import type { ElementId } from '../../core/model/element.ts';
import { nearestShown } from '../../core/model/nearestShown.ts';
import type { Finding, Severity } from '../../core/rules/rule.ts';
import type { Diagram } from './diagram.ts';

const RANK = { error: 0, warning: 1, info: 2 } as const;

/** The worst finding of each element that is not waived. That of an element that is not drawn goes to the nearest that is. */
export function placeFindings(
  findings: readonly Finding[],
  index: DesignIndex,
  drawn: Pick<ReadonlySet<ElementId>, 'has'>,
): ReadonlyMap<ElementId, Severity> {
  const worst = new Map<ElementId, Severity>();
  for (const { elementId, severity, waived } of findings) {
    if (waived !== undefined) continue;
    const id = nearestShown(index, elementId, (one) => (drawn.has(one) ? one : undefined)) ?? elementId;
    if (RANK[severity] <= RANK[worst.get(id) ?? 'info']) worst.set(id, severity);
  }
  return worst;
}

/** The status with the worst finding of each element. */
export function withWorst(status: Diagram['status'], findings: ReadonlyMap<ElementId, Severity>): Diagram['status'] {
  const result = new Map(status);
  for (const [id, worst] of findings) result.set(id, { ...status.get(id), worst });
  return result;
}
