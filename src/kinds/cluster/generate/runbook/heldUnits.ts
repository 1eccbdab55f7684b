import type { ClusterPlan } from '../config/planCluster.ts';

/** The agent that activates volume groups (ocf_heartbeat_LVM-activate(7)). */
const ACTIVATE = 'LVM-activate';

/**
 * The ids of the clones that activate shared volume groups. They stay stopped until the group exists, and creating it
 * needs the lock manager that the cluster runs (vgcreate(8), --shared).
 */
export function heldUnits({ units }: ClusterPlan): readonly string[] {
  return units.flatMap(({ type, resources: [first] }) =>
    type === 'clone' && first.agent.type === ACTIVATE && first.parameters['vg_access_mode'] === 'lvmlockd'
      ? [first.id]
      : [],
  );
}
