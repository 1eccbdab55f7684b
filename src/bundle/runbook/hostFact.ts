import type { ElementId } from '#core/model/element.ts';

/** Something that is in place on a host, such as a mount. */
export interface HostFact {
  readonly name: string;
  /** By default, the hosts of the step. `any` stands for a fact of the whole design, such as a virtual IP address. */
  readonly on?: readonly ElementId[] | 'any';
}

/**
 * What a step has to do with the facts of the hosts. In a plan, it runs after the steps that provide what it needs, and before
 * those that remove it. A need that no step provides is in place already.
 */
export interface Dependencies {
  readonly needs?: readonly HostFact[];
  readonly provides?: readonly HostFact[];
  readonly removes?: readonly HostFact[];
}

const STOPPED = 'stopped ';

/** The facts that the steps of several kinds share. A kind names its own ones itself. */
export const facts = {
  /** The packages, open ports and entries in /etc/hosts of both designs. Those that only the current one has are removed last. */
  packages: { name: 'packages' },
  ports: { name: 'ports' },
  names: { name: 'names' },
  /** A host that leaves its cluster, and no longer runs any of its resources. */
  idle: { name: 'idle' },
  /** The replicas of a host have their data. */
  replicas: { name: 'replicas' },
  repositories: { name: 'repositories' },
  /** The changes that no planner covers have been made. */
  byHand: { name: 'by hand', on: 'any' },
  /** A new element exists on the hosts, whether or not a cluster runs it. */
  prepared: (id: ElementId): HostFact => ({ name: `prepared ${id}`, on: 'any' }),
  file: (path: string): HostFact => ({ name: `file ${path}` }),
  mount: (path: string): HostFact => ({ name: `mount ${path}` }),
  unmounted: (path: string): HostFact => ({ name: `unmounted ${path}` }),
  /** An element that is added or removed, such as an export or a virtual IP address. */
  element: (id: ElementId): HostFact => ({ name: `element ${id}`, on: 'any' }),
  /** A changed or removed element as the current design has it, such as an export at its old path. */
  former: (id: ElementId): HostFact => ({ name: `former ${id}`, on: 'any' }),
  /** An export or volume that its external clients have unmounted. */
  released: (id: ElementId): HostFact => ({ name: `released ${id}`, on: 'any' }),
  /** A service, mount or export that is stopped for a while. If a step needs that, whatever runs the element provides and removes it. */
  stopped: (id: ElementId): HostFact => ({ name: STOPPED + id, on: 'any' }),
} as const;

/** The same facts on other hosts than those of the step. */
export function factsOn(hostIds: readonly ElementId[], ...list: readonly HostFact[]): readonly HostFact[] {
  return list.map((fact) => ({ ...fact, on: hostIds }));
}

/** The elements that the steps need to be stopped. */
export function stoppedIdsIn(steps: readonly Dependencies[]): ReadonlySet<ElementId> {
  const names = steps.flatMap(({ needs = [] }) => needs.map(({ name }) => name));
  return new Set(names.flatMap((name) => (name.startsWith(STOPPED) ? name.slice(STOPPED.length) : [])));
}
