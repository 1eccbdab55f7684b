import type { ClusterPlan } from '../config/planCluster.ts';

/** The agent that activates volume groups (ocf_heartbeat_LVM-activate(7)). */
const ACTIVATE = 'LVM-activate';

/**
 * The ids of the clones that activate shared volume groups. They stay stopped until the group exists, and creating it
 * needs the lock manager that the cluster runs (vgcreate(8), --shared).
 */
export function heldUnits({ units, ids }: ClusterPlan): readonly { readonly id: string; readonly cloneId: string }[] {
  return units.flatMap((unit) => {
    const [{ id: managedId, agent, parameters }] = unit.resources;
    const id = ids.primitiveOf(managedId);
    const isShared = unit.type === 'clone' && agent.type === ACTIVATE && parameters['vg_access_mode'] === 'lvmlockd';
    return isShared && id !== undefined ? [{ id, cloneId: ids.outermostOf(unit) }] : [];
  });
}
