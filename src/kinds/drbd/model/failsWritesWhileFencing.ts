import type { ManagerInfo } from '#kinds/contract/kind.ts';
import { Replica, type Resource } from './elements.ts';
import { isSwitchedManually } from './isSwitchedManually.ts';
import { usesDrbdQuorumManager } from './usesDrbdQuorumManager.ts';

/**
 * True if a primary that loses its peers regains quorum through its fence-peer handler, but fails its writes until then.
 * `on-no-quorum io-error` takes precedence over the suspension for fencing (drbd_state.c, cached_err_io). Outdated peers do not
 * help to reach a fixed number of votes or copies.
 */
export function failsWritesWhileFencing(resource: Resource, context: ManagerInfo): boolean {
  const { generation, quorum, minimumRedundancy = 1, onNoQuorum, fencing } = resource;
  return (
    generation === '9' &&
    (quorum === 'majority' || quorum === 'all') &&
    minimumRedundancy === 1 &&
    onNoQuorum === 'io-error' &&
    fencing !== 'dont-care' &&
    context.index.by(Replica, 'resourceId', resource.id).length > 2 &&
    !isSwitchedManually(resource, context) &&
    !usesDrbdQuorumManager(resource, context)
  );
}
