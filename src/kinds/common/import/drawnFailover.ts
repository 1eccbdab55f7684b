import { detailOf, type DrawnPart } from '#import/exported/drawnTopology.ts';
import type { Service } from '../model/elements/index.ts';
import { OTHER_SOFTWARE, OTHER_SOFTWARE_IDS } from '../model/values/otherSoftware.ts';

/** The `failoverBy` field of a service or virtual IP address. */
export function drawnFailover(part: DrawnPart): Pick<Service, 'failoverBy'> {
  const name = detailOf(part, /^failover by (.+) \(assumed\)$/);
  const failoverBy = OTHER_SOFTWARE_IDS.find((id) => OTHER_SOFTWARE[id].name === name);
  return failoverBy ? { failoverBy } : {};
}
