import type { DesignIndex } from '../../core/model/designIndex.ts';
import type { ElementId } from '../../core/model/element.ts';
import type { ScenarioEvent, SimulationState } from '../../core/model/simulationState.ts';
import type { ManagedResource } from '../../core/resources/managedResource.ts';
import type { ConfigFile } from '../files/configFragment.ts';
import type { Deployment, Secret } from './deployment.ts';

/** The inputs for the pages and scripts of a runbook. */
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
  readonly managed: readonly ManagedResource[];
  readonly healthy: SimulationState;
  /** The simulation state after one more event at position `at`, as the app shows it. */
  follow(simulation: SimulationState, event: ScenarioEvent, at: number): SimulationState;
  /** Called before each drill is simulated. */
  readonly onDrill?: OnDrill | undefined;
}

/** Reports progress through the drills. With 100 servers, they take most of the generation time. */
export type OnDrill = (done: number, total: number) => void;

/** The hostnames of elements, in deployment order. Elements that are not hosts of the deployment are omitted. */
export function hostNamesOf(ids: readonly ElementId[], { deployment, hosts }: RunbookContext): readonly string[] {
  const wanted = new Set(ids);
  return deployment.hostIds.filter((id) => wanted.has(id)).flatMap((id) => hosts.get(id) ?? []);
}

/** The hostnames for a secret: the host that generates it, then the others in deployment order. */
export function hostNamesOfSecret({ hostIds }: Secret, context: RunbookContext): readonly string[] {
  return [...hostNamesOf(hostIds.slice(0, 1), context), ...hostNamesOf(hostIds.slice(1), context)];
}
