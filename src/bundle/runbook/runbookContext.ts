import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ScenarioEvent, SimulationState } from '#core/model/simulationState.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import type { Offer } from '#core/storage/offer.ts';
import type { ConfigFile } from '../files/configFragment.ts';
import type { Deployment, Secret } from './deployment.ts';

export interface RunbookContext {
  readonly title: string;
  /** The design's title as a file name. It names the state folder on the hosts. */
  readonly slug: string;
  readonly deployment: Deployment;
  /** Hostnames by element. */
  readonly hosts: ReadonlyMap<ElementId, string>;
  /** The configuration files of the bundle, without the runbook. */
  readonly files: readonly ConfigFile[];
  readonly index: DesignIndex;
  /** The independent groups of the design, before any failure. */
  readonly groups: readonly SimulatedGroup[];
  /** The groups, or parts of them, that the failure of an element affects. */
  affectedBy(elementId: ElementId): readonly SimulatedGroup[];
  /** Called before each drill is simulated. */
  readonly onDrill?: OnDrill | undefined;
}

/** An independent group, such as a cluster with its storage, in one simulated state. */
export interface SimulatedGroup {
  readonly index: DesignIndex;
  readonly managed: readonly ManagedResource[];
  readonly simulation: SimulationState;
  offerOf(storageId: ElementId, serverId: ElementId): Offer;
  /** Returns the group's state after one more event. `at` is the event's index in the scenario. */
  after(event: ScenarioEvent, at: number): SimulatedGroup;
}

/** Reports progress through the drills. */
export type OnDrill = (done: number, total: number) => void;

const positionsOf = memoize(({ hostIds }: Deployment) => new Map(hostIds.map((id, at) => [id, at])));

/** Sorts host ids in deployment order, and omits duplicates and elements that are not hosts of the deployment. */
export function inDeploymentOrder(ids: readonly ElementId[], deployment: Deployment): readonly ElementId[] {
  const positions = positionsOf(deployment);
  return [...new Set(ids)]
    .filter((id) => positions.has(id))
    .sort((a, b) => (positions.get(a) ?? 0) - (positions.get(b) ?? 0));
}

export function hostNamesOf(ids: readonly ElementId[], { deployment, hosts }: RunbookContext): readonly string[] {
  return inDeploymentOrder(ids, deployment).flatMap((id) => hosts.get(id) ?? []);
}

/** The hostnames for a secret: the host that generates it, then the others in deployment order. */
export function hostNamesOfSecret({ hostIds }: Secret, context: RunbookContext): readonly string[] {
  return [...hostNamesOf(hostIds.slice(0, 1), context), ...hostNamesOf(hostIds.slice(1), context)];
}
