import { memoize } from '#core/lazy.ts';
import type { Assumptions, ComponentClass } from '#core/model/assumptions.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import type { Isolation } from '#core/model/simulationState.ts';
import { isAssumed } from '#core/model/unknownFields.ts';
import { componentReliability, reliabilityOf, type RatedComponent } from '#core/resilience/downtime.ts';
import type { Component } from '#core/resilience/report.ts';
import { formatName, knownParentOf } from '#core/rules/formatNames.ts';
import { isolationId } from '#core/simulation/isolations.ts';
import {
  Address,
  Box,
  Disk,
  hasRedundantSwitches,
  isBonded,
  isEntryPoint,
  Network,
  locationsOf,
  Server,
  Site,
  switchesOf,
} from '#kinds/common/index.ts';
import { resilienceOfKinds } from '#kinds/resilience.ts';
import type { GroupAnalysis } from '../groupAnalysis.ts';
import { isolationsOf } from './isolationsOf.ts';

/** The elements of a group whose failure the cut set search simulates. */
export function componentsOf({ index }: GroupAnalysis): readonly ElementBase[] {
  return index.elements.filter(
    (element) =>
      index.catalog.get(element.type)?.canFail &&
      !isPlaceholderHardware(element, index) &&
      !isUncountedEntry(element, index),
  );
}

/** Those elements, and then the network partitions. */
export const componentIdsOf = memoize((group: GroupAnalysis): readonly string[] => [
  ...componentsOf(group).map(({ id }) => id),
  ...isolationsOf(group.paths).map(isolationId),
]);

/** The users are not a cause of their own outage. */
function isUncountedEntry(element: ElementBase, index: DesignIndex): boolean {
  return isA(Box, element) && element.availabilityPercent === undefined && isEntryPoint(element, index);
}

/** True for an element that an import added in place of unknown hardware. The storage system behind a shared disk counts as real. */
export function isPlaceholderHardware(element: ElementBase, index: DesignIndex): boolean {
  return isAssumed(element, index.design) && classOf(element, index) !== 'array';
}

/** True for an element that only the analysis has. */
function isImplied(element: ElementBase): boolean {
  return 'isImplied' in element;
}

export function classOf(element: ElementBase, index: DesignIndex): ComponentClass | undefined {
  return resilienceOfKinds.flatMap((kind) => kind.componentClass(element, index) ?? [])[0];
}

/** Everything that the search tries: the elements, then the network partitions. `splitIds` are those that cause a split brain. */
export function describeComponents(
  group: GroupAnalysis,
  assumptions: Assumptions,
  splitIds: readonly string[] = [],
): readonly Component[] {
  return [
    ...componentsOf(group).map((element) => toComponent(element, group.index, assumptions)),
    ...isolationsOf(group.paths).map((isolation) => partitionComponent(isolation, group.index, assumptions, splitIds)),
  ];
}

/** The links of a server already account for the outage when it is cut off. Its isolation has a rate only if it causes a split brain. */
function partitionComponent(
  isolation: Isolation,
  index: DesignIndex,
  assumptions: Assumptions,
  splitIds: readonly string[],
): Component {
  const { elementId, fromId } = isolation;
  const scale = index.find(Site, elementId)?.scale;
  const hasRate = scale !== undefined || splitIds.includes(isolationId(isolation));
  const componentClass = hasRate ? (scale === 'site' ? 'siteLink' : 'link') : undefined;
  const own = formatName(index, elementId);
  return {
    id: isolationId(isolation),
    ...(fromId === undefined
      ? partOf('isolation', own)
      : { name: `connection from ${own} to ${formatName(index, fromId)}` }),
    class: componentClass ?? null,
    unavailability: reliabilityOf(componentClass, assumptions).unavailability,
  };
}

function toComponent(element: ElementBase, index: DesignIndex, assumptions: Assumptions): Component {
  const stated = isA(Box, element) ? element.availabilityPercent : undefined;
  const lacksOsDisk =
    isA(Server, element) && index.by(Disk, 'serverId', element.id).every(({ purpose }) => purpose !== 'os');
  const rated: RatedComponent = {
    class: isA(Box, element) && isImplied(element) ? 'array' : (classOf(element, index) ?? null),
    unavailability: (100 - (stated ?? 100)) / 100,
    ...(stated !== undefined && { isStated: true }),
    ...(lacksOsDisk && { lacksOsDisk }),
  };
  const type = index.catalog.get(element.type);
  const isMachine = type?.isShared === false && !type.isDescriptive && Object.hasOwn(type.fields, 'siteId');
  const lacksSite = isMachine && !locationsOf(element, index).some((one) => one.scale === 'site' && !isImplied(one));
  const remark = remarkOn(element, index);
  return {
    id: element.id,
    ...componentName(element, index),
    ...rated,
    unavailability: componentReliability(rated, assumptions).unavailability,
    ...(isImplied(element) && { isImplied: true }),
    ...(lacksSite && { lacksSite }),
    ...(remark !== undefined && { remark }),
  };
}

/** Why a network or link can be a single point of failure without adding downtime. */
function remarkOn(element: ElementBase, index: DesignIndex): string | undefined {
  if (isA(Address, element))
    return isBonded(element, index) ? 'only a fault of the whole bond; its ports are redundant' : undefined;
  if (!isA(Network, element) || switchesOf(element, index).length === 0) return undefined;
  return `only a fault of the whole network; its switches are ${hasRedundantSwitches(element, index) ? 'redundant' : 'counted separately'}`;
}

type Name = Pick<Component, 'name' | 'part'>;

function componentName(element: ElementBase, index: DesignIndex): Name {
  if (isA(Address, element)) {
    const network = index.find(Network, element.networkId);
    const name = network && isImplied(network) ? network.purpose : formatName(index, element.networkId);
    return partOf(`${isImplied(element) ? 'implied ' : ''}${name} link`, formatName(index, element.serverId));
  }
  const { name } = element;
  // The location is left out, so that a machine has the same name in designs that are compared.
  if (!index.catalog.get(element.type)?.isShared && isA(Site, index.parentOf(element))) return { name };
  if (isA(Network, element) && !/net/i.test(name)) return { name: `${name} network` };
  const parent = knownParentOf(element, index);
  return parent ? partOf(name, parent.name) : { name };
}

function partOf(name: string, of: string): Name {
  return { name: `${name} of ${of}`, part: { name, of } };
}
