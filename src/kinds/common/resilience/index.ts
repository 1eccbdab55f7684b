import type { ComponentClass } from '#core/model/assumptions.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA } from '#core/model/element.ts';
import type { RecoveryPhase } from '#core/resilience/report.ts';
import type { KindResilience, Recovery } from '#kinds/contract/kindResilience.ts';
import {
  Subnet,
  Address,
  Box,
  Disk,
  FailureDomain,
  Mount,
  Network,
  Server,
  Service,
  Site,
  Standby,
} from '../model/elements/index.ts';
import { isBonded } from '../model/links/links.ts';
import { directUsersOf, tiersOf } from '../model/services/dependencies.ts';
import { otherSoftwareOf } from '../model/services/otherFailover.ts';
import { groupOf } from '../model/services/serviceGroups.ts';
import { isCloned } from '../model/services/servicePlacement.ts';
import { switchesOf } from '../model/links/switchesOf.ts';
import { activeHosts } from '../simulation/currentHost.ts';
import { lockPhases } from './lockPhases.ts';
import { remedies } from './remedies.ts';
import { takeoverPhases } from './takeoverPhases.ts';
import { volumeTraits } from './volumeTraits.ts';
import { hardware } from './hardware.ts';

const DOMAIN_CLASSES: Readonly<Record<FailureDomain['sort'], ComponentClass>> = {
  'power-feed': 'powerFeed',
  switch: 'switch',
  hypervisor: 'hypervisor',
  enclosure: 'enclosure',
};

export const resilience: KindResilience = {
  hardware,
  remedies,
  volumeTraits,
  // A standby is matched with production by names.
  countsVolumes: ({ index }) => index.all(Standby).length > 0,
  componentClass: (element, index) => {
    if (isA(Server, element)) return 'server';
    // A bond is treated as never failing, because both ports are rarely down at once.
    if (isA(Address, element)) return isBonded(element, index) ? undefined : 'link';
    if (isA(Subnet, element)) return 'network';
    if (isA(Site, element)) return element.scale;
    if (isA(FailureDomain, element)) return DOMAIN_CLASSES[element.sort];
    // If the design lists a network's switches, their failures are counted instead of the network's.
    if (isA(Network, element)) return switchesOf(element, index).length === 0 ? 'network' : undefined;
    if (isA(Box, element))
      return element.availabilityPercent === undefined && isNeeded(element, index) ? 'box' : undefined;
    if (!isA(Disk, element)) return undefined;
    if (![undefined, 'none', 'raid-0'].includes(element.raid)) return 'raid';
    return element.purpose === 'os' ? 'osDisk' : 'disk';
  },
  // A disk keeps its data when its server or enclosure fails.
  dataStatus: (storage, { simulation }) =>
    isA(Disk, storage) && simulation.broken.has(storage.id) ? 'data-lost' : undefined,
  isDegraded: ({ serverIds }, { index, simulation: { failed } }) =>
    serverIds.some(
      (id) =>
        failed.has(id) ||
        index.by(Address, 'serverId', id).some((link) => failed.has(link.id) || failed.has(link.networkId)),
    ),
  recoveryPhases: (recovery) => [...recoveryPhases(recovery), ...lockPhases(recovery), ...takeoverPhases(recovery)],
  // Two instances do no harm to each other if they have no data, or are meant to run at the same time.
  isUnfenced: ({ subject, moves, after: { index } }) =>
    moves.some(
      ({ element }) =>
        isA(Service, element) &&
        (subject.storageIds.length > 0 || element.role === 'guest') &&
        !isCloned(element, index) &&
        otherSoftwareOf(element, index)?.lacksFencing,
    ),
};

function isNeeded(box: Box, index: DesignIndex): boolean {
  return directUsersOf(box, index).length + tiersOf(box, index).length > 0;
}

function recoveryPhases({
  subject: { element },
  moves,
  before,
  after,
  serverId,
  assumptions,
}: Recovery): readonly RecoveryPhase[] {
  if (moves.length === 0) return [];
  const phases: RecoveryPhase[] = [{ phase: 'clients', seconds: assumptions.clientSeconds, basis: 'assumed' }];
  if (moves.some((move) => isA(Mount, move.element))) {
    phases.push({ phase: 'mount', seconds: assumptions.mountSeconds, basis: 'assumed' });
  }
  // Add a start time only if the service is not already running here, as a clone instance would be.
  if (isA(Service, element) && !activeHosts(element, before).includes(serverId)) {
    // Group members start in sequence, so the group has recovered only when its last member runs.
    const count = groupOf(element.id, after.index)?.services.length ?? 1;
    const basis = count === 1 ? 'assumed' : `assumed, for the ${count} services of the group`;
    phases.push({ phase: 'start', seconds: count * assumptions.startSeconds, basis });
  }
  return phases;
}
