import { patchElement } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import type { Fix } from '#core/rules/rule.ts';
import { Service } from '../elements/index.ts';
import { OTHER_SOFTWARE, type OtherSoftware } from '../values/otherSoftware.ts';
import { FloatingAddress } from './floatingAddresses.ts';

/** The other software that fails over a service or a virtual IP address. By default, an address has that of its service. */
export function otherSoftwareOf(element: ElementBase | undefined, index: DesignIndex): OtherSoftware | undefined {
  if (!isA(Service, element) && !isA(FloatingAddress, element)) return undefined;
  if (element.failoverBy !== undefined) return OTHER_SOFTWARE[element.failoverBy];
  return isA(Service, element) ? undefined : otherSoftwareOf(index.find(Service, element.followsId), index);
}

/** The remark in a diagram. */
export function failoverLabels(element: ElementBase, index: DesignIndex): readonly string[] {
  const software = otherSoftwareOf(element, index);
  return software ? [`failover by ${software.name} (assumed)`] : [];
}

/** The sentences by which reports say which failovers are the user's to set up. */
export function describeAssumedFailovers(index: DesignIndex): readonly string[] {
  const assumed = [...index.all(Service), ...index.all(FloatingAddress)].flatMap((element) => {
    const by = otherSoftwareOf(element, index)?.name;
    return by === undefined ? [] : { by, name: isA(Service, element) ? element.name : element.ip || element.name };
  });
  return [...groupBy(assumed, ({ by }) => by)].map(
    ([by, alike]) =>
      `Failover of ${joinNames(alike.map(({ name }) => name))} by ${by} is assumed. Quorate does not configure it.`,
  );
}

/** States that other software fails the elements over. Only the user knows that, so rules offer it as a suggestion. */
export function leaveToOtherSoftware(elements: readonly (Service | FloatingAddress)[]): readonly Fix[] {
  if (elements.length === 0) return [];
  return [
    {
      label: `Mark ${joinNames(elements.map(({ name }) => name))} as failed over by other software`,
      edit: (design) => elements.reduce((next, { id }) => patchElement(next, id, { failoverBy: 'other' }), design),
    },
  ];
}
