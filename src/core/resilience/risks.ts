import type { ComponentClass } from '../model/assumptions.ts';
import type { ElementId } from '../model/element.ts';
import { countedPoints } from './countedCutSets.ts';
import type { Component, ResilienceReport, ServiceResilience } from './report.ts';
import { mainSubjects } from './reportRows.ts';

/** A component that causes downtime, and what reduces it. */
export interface Risk {
  readonly componentId: ElementId;
  readonly name: string;
  /** The highest unavailability that the component causes for any one service. */
  readonly unavailability: number;
  readonly isSinglePoint: boolean;
  readonly remedy: string;
}

const spread = (place: string): string =>
  `A failover takes nodes in two ${place}, a witness in a third, and fencing that works without the lost one, as SBD does.`;

/** The advice for a single point of failure, by component class. */
export const REMEDIES: Readonly<Record<ComponentClass, string>> = {
  server: 'Make sure that a standby server can take over: it needs the data, quorum and working fencing.',
  osDisk: 'Mirror the OS disk with RAID 1.',
  disk: 'Mirror the disk with RAID.',
  raid: 'Replicate the data to another server.',
  link: 'Connect the server with a bond of two ports.',
  network: 'Connect the network through two switches, and each server to both with a bond.',
  switch: 'Connect each server that uses it to a second switch with a bond.',
  powerFeed: 'Connect servers and fence devices to a second power feed.',
  hypervisor: 'Run the nodes and their storage on separate hypervisors.',
  enclosure: 'Put the replicas in separate enclosures.',
  rack: spread('racks'),
  room: spread('rooms'),
  site: spread('sites'),
  siteLink: 'Connect the sites over independent routes, and put a witness in a third site.',
  array: 'Replicate the data to a second storage system.',
  controller: 'Add a second controller or filer head.',
  path: 'Add a path through a second fabric.',
  fenceDevice: 'Add a second fencing method, such as SBD.',
  box: 'Add a second one as a tier, or agree on a higher availability.',
};

const REHEARSE = 'A takeover by the standby ends this outage. Rehearse it regularly.';
const FENCE = 'Prevent the split brain with fencing and quorum.';
const SPARES = 'Keep spare hardware to shorten repairs.';
const TEST_FAILOVER = 'Test the failover regularly, and shorten repairs.';

/** The advice for an already redundant component, which causes downtime through failovers or by failing during a repair. */
const IF_REDUNDANT: Partial<Record<ComponentClass, string>> = {
  server: TEST_FAILOVER,
  hypervisor: TEST_FAILOVER,
  rack: TEST_FAILOVER,
  room: TEST_FAILOVER,
  siteLink: 'Connect the sites over independent routes.',
  controller: SPARES,
  raid: SPARES,
  switch: SPARES,
  path: SPARES,
  powerFeed: 'Back up the power feed with a UPS or a generator.',
};

/** The single points of failure of the main subjects that have a failure rate. */
export function ratedPoints(report: ResilienceReport): readonly Component[] {
  const ids = new Set(mainSubjects(report).flatMap(countedPoints));
  return report.components.filter(({ id, unavailability }) => unavailability > 0 && ids.has(id));
}

/** The components that cause downtime for some services, largest first. */
export function largestRisks(
  services: readonly ServiceResilience[],
  { components }: ResilienceReport,
): readonly Risk[] {
  const byId = new Map(components.map((component) => [component.id, component]));
  const risks = services.flatMap(({ contributions, singlePointsOfFailure, failures }) =>
    contributions.flatMap(({ elementId, unavailability }): readonly Risk[] => {
      const component = byId.get(elementId);
      if (!component) return [];
      const failure = failures.find((one) => one.elementId === elementId);
      const isSplit = failure?.isUnfenced === true || failure?.status === 'split-brain';
      const isSinglePoint = isSplit || singlePointsOfFailure.includes(elementId);
      const sort = component.class ?? 'box';
      const usual = (isSinglePoint ? undefined : IF_REDUNDANT[sort]) ?? REMEDIES[sort];
      const remedy = isSplit ? FENCE : failure?.takeoverSeconds === undefined ? usual : REHEARSE;
      return [{ componentId: elementId, name: component.name, unavailability, isSinglePoint, remedy }];
    }),
  );
  const seen = new Set<ElementId>();
  return risks
    .sort((a, b) => b.unavailability - a.unavailability)
    .filter(({ componentId }) => !seen.has(componentId) && seen.add(componentId));
}
