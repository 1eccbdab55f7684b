import { isA, type ElementBase } from '#core/model/element.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import type { RuleContext } from '#core/rules/rule.ts';
import { FloatingAddress, Mount, Service } from '#kinds/common/index.ts';
import { Cluster } from '../model/elements.ts';
import { isReactor } from '../model/managers.ts';

/** The elements whose meta attributes a user can enter. */
export type WithMeta = FloatingAddress | Mount | Service;

export function hasMeta(element: ElementBase): element is WithMeta {
  return (
    (isA(Mount, element) || isA(Service, element) || isA(FloatingAddress, element)) && element.metaOptions !== undefined
  );
}

/** The Pacemaker cluster that runs an element. Without one, its meta attributes are written nowhere. */
export function pacemakerOf({ id }: WithMeta, { index, managed, managers }: RuleContext): Cluster | undefined {
  const [serverId = ''] = managed.find(({ elementIds }) => elementIds.includes(id))?.serverIds ?? [];
  const cluster = index.find(Cluster, managerOn(serverId, managers)?.elementId);
  return cluster && !isReactor(cluster) ? cluster : undefined;
}
