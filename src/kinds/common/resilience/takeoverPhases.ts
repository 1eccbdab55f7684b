import { isA, type ElementBase } from '#core/model/element.ts';
import type { RecoveryPhase } from '#core/resilience/report.ts';
import type { Recovery } from '#kinds/contract/kindResilience.ts';
import { Service } from '../model/elements/index.ts';
import { FloatingAddress, floatingAddressesOf } from '../model/services/floatingAddresses.ts';
import { otherSoftwareOf } from '../model/services/otherFailover.ts';
import { groupOf } from '../model/services/serviceGroups.ts';
import { hostOfAddress } from '../simulation/serviceEndpoints.ts';

/** The time that other software takes to restart a service, and then to move the addresses that it does not move with the service. */
export function takeoverPhases({ subject, moves, before, after, assumptions }: Recovery): readonly RecoveryPhase[] {
  const { index } = after;
  const takeover = (element: ElementBase, phase: 'detection' | 'clients'): readonly RecoveryPhase[] => {
    const software = otherSoftwareOf(element, index);
    if (!software || !(isA(Service, element) || isA(FloatingAddress, element))) return [];
    const stated = element.failoverBy && element.takeoverSeconds;
    const seconds = (stated ?? software.takeoverSeconds) + (phase === 'clients' ? assumptions.clientSeconds : 0);
    const origin = stated === undefined ? 'assumed' : 'stated';
    return [{ phase, seconds, basis: `${origin}, for the takeover of ${element.name} by ${software.name}` }];
  };
  const moved = moves.map(({ element }) => element);
  const groups = new Set([subject.element, ...moved].flatMap(({ id }) => groupOf(id, index) ?? []));
  const addresses = [...groups]
    .flatMap((group) => floatingAddressesOf(group, index))
    .filter((one) => one.failoverBy !== undefined || !moved.some(({ id }) => id === one.followsId))
    .filter((one) => otherSoftwareOf(one, index) && hostOfAddress(one, before) !== hostOfAddress(one, after));
  return [
    ...moved.flatMap((one) => takeover(one, 'detection')),
    ...addresses.flatMap((one) => takeover(one, 'clients')),
  ];
}
