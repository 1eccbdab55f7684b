import type { DesignIndex } from '#core/model/designIndex.ts';
import { candidateServersOf } from '../storage/dataMount.ts';
import type { Service } from '../elements/index.ts';
import { groupOf } from './serviceGroups.ts';

/** True if the other service runs on whichever server the first one does. */
export function staysWith(service: Service, other: Service, index: DesignIndex): boolean {
  const group = groupOf(service.id, index);
  if (group && group === groupOf(other.id, index)) return true;
  if (service.runsWithIds?.includes(other.id) || other.runsWithIds?.includes(service.id)) return true;
  const isFixed = other.standbyIds.length === 0 || other.runsOn === 'all';
  return isFixed && candidateServersOf(service).every((id) => candidateServersOf(other).includes(id));
}
