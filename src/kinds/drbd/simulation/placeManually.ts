import type { ElementId } from '../../../core/model/element.ts';
import type { SimulationState } from '../../../core/model/simulationState.ts';
import type { SimulationContext } from '../../../core/simulation/behavior.ts';
import { managedIdOf } from '../model/drbdDevice.ts';
import { Resource } from '../model/elements.ts';
import { isManaged, primariesOf } from './primaries.ts';

/** Without a cluster manager, a group runs where its resources are primary, because the switchover script starts it there. */
export function placeManually({ index, managed, simulation }: SimulationContext): SimulationState['placements'] {
  const manual = index.all(Resource).filter((one) => one.mode === 'single-primary' && !isManaged(one, simulation));
  if (manual.length === 0) return simulation.placements;
  const hostsOfGroup = new Map<string, readonly ElementId[]>();
  for (const { form, needs, serverIds } of managed) {
    if (form.type !== 'member') continue;
    for (const resource of manual.filter((one) => needs.some(({ managedId }) => managedId === managedIdOf(one)))) {
      const primaries = primariesOf(resource, simulation);
      const hosts = (hostsOfGroup.get(form.group) ?? serverIds).filter((id) => primaries.includes(id));
      hostsOfGroup.set(form.group, hosts);
    }
  }
  const placements = new Map(simulation.placements);
  for (const { id, form } of managed) {
    const startedOn = form.type === 'member' ? hostsOfGroup.get(form.group) : undefined;
    if (!startedOn || placements.has(id)) continue;
    placements.set(id, { startedOn, promotedOn: [], ...(startedOn.length > 1 && { apart: true }) });
  }
  return placements;
}
