import cib from './cib.sh?raw';
import corosync from './corosync.sh?raw';
import fencing from './fencing.sh?raw';
import health from './health.sh?raw';
import heldServices from './heldServices.sh?raw';
import locks from './locks.sh?raw';
import resources from './resources.sh?raw';

/** The shell functions that the steps of a Pacemaker cluster call. */
export function pacemakerLibrary(holdsServices: boolean): readonly string[] {
  return [corosync, cib, fencing, resources, locks, health, ...(holdsServices ? [heldServices] : [])];
}
