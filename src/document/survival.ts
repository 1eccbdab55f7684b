import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { ComponentClass } from '#core/model/assumptions.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { Component, ServiceResilience, SingleFailure } from '#core/resilience/report.ts';
import { isOutage } from '#core/resilience/serviceStatus.ts';
import { eventOfComponent } from '#core/simulation/isolations.ts';
import { Network } from '#kinds/common/index.ts';
import type { Facts } from './facts.ts';
import { isReported, reportedServices } from './failureRows.ts';

/** What a customer calls each class of component. */
const SORTS: Readonly<Record<ComponentClass, string>> = {
  server: 'server',
  osDisk: 'server disk',
  disk: 'server disk',
  raid: 'server disk',
  link: 'network link',
  network: 'network',
  switch: 'switch',
  powerFeed: 'power feed',
  hypervisor: 'hypervisor',
  enclosure: 'enclosure',
  rack: 'rack',
  room: 'room',
  site: 'site',
  siteLink: 'connection between sites',
  array: 'storage system',
  controller: 'controller port',
  path: 'SAN path',
  fenceDevice: 'fence device',
  box: 'external system',
};

export function sortOf(component: Component): string | null {
  return component.class && SORTS[component.class];
}

/** The single failures that a design survives, and the others. */
export interface Survival {
  /** The sorts of components of which any one can fail. */
  readonly sorts: readonly string[];
  readonly survived: readonly Component[];
  /** The longest pause that one of those causes. */
  readonly seconds: number;
  /** The first of those that cause it. */
  readonly slowest: Component | undefined;
  /** Each of them stops a service. */
  readonly fatal: readonly Component[];
  /** Those of them that cause a split brain, and those after which an operator can switch to a standby. */
  readonly splitting: readonly Component[];
  readonly switchable: readonly Component[];
  readonly hasSite: boolean;
}

export function survivalOf(facts: Facts): Survival {
  const { report, healthy } = facts;
  // A client of the storage stops with its own server in any design.
  const isOwn = ({ role, activeServerId }: ServiceResilience, { elementId, status }: SingleFailure): boolean =>
    role === 'client' &&
    isOutage(status) &&
    ancestorsOf(healthy.index, eventOfComponent(elementId).elementId).some(({ id }) => id === activeServerId);
  const failures = groupBy(
    reportedServices(facts).flatMap((service) => service.failures.filter((one) => !isOwn(service, one))),
    ({ elementId }) => elementId,
  );
  const components = report.components.filter((one) => failures.has(one.id) && isReported(one, facts));
  const causes =
    (test: (failure: SingleFailure) => boolean) =>
    ({ id }: Component): boolean =>
      failures.get(id)?.some(test) === true;
  const stops = causes(({ status }) => isOutage(status));
  const [fatal, survived] = [components.filter(stops), components.filter((one) => !stops(one))];
  const pauseOf = ({ id }: Component): number =>
    (failures.get(id) ?? []).reduce((most, one) => Math.max(most, one.interruptionSeconds ?? 0), 0);
  const [slowest] = survived.filter(pauseOf).sort((a, b) => pauseOf(b) - pauseOf(a));
  // A network that specifies no switches still has one. One that does specify them has no class.
  const networks = fatal.filter(({ id }) => healthy.index.find(Network, id) !== undefined);
  const isFatal = (sort: string): boolean =>
    sort === SORTS.switch
      ? fatal.some((one) => one.class === 'network')
      : sort === SORTS.network && networks.length > 0;
  return {
    sorts: [...groupBy(components, sortOf)].flatMap(([sort, alike]) =>
      sort === null || alike.some(stops) || isFatal(sort) ? [] : sort,
    ),
    survived,
    seconds: slowest ? pauseOf(slowest) : 0,
    slowest,
    fatal,
    splitting: fatal.filter(causes(({ status }) => status === 'split-brain')),
    switchable: fatal.filter(causes(({ takeoverSeconds }) => takeoverSeconds !== undefined)),
    hasSite: components.some((one) => one.class === 'site'),
  };
}
