import { isA, type ElementBase, type ElementId } from '../../core/model/element.ts';
import { placementOf } from '../../core/model/simulationState.ts';
import type { Severity } from '../../core/rules/rule.ts';
import type { Analysis } from '../../engine/createEngine.ts';
import { engine } from '../../engine/engine.ts';
import { primariesOf, Replica, Resource } from '../../kinds/drbd/index.ts';
import { ownFindings } from './findings/findingCounts.ts';

/** How an element is now: what canvas and outline show beside its name, each with a word. */
export interface ElementState {
  readonly access?: 'read-write' | 'read-only' | 'none' | undefined;
  readonly failed: boolean;
  /** Switched off by the cluster. */
  readonly fenced: boolean;
  /** "active", "primary", "Master": its part in replication. */
  readonly role?: string | undefined;
  /** Where a service or mount is now, if not at home: a server's name, or "nowhere". */
  readonly runsOn?: string | undefined;
  readonly worst?: Severity | undefined;
  readonly findingCount: number;
}

const ACCESS_WORDS = {
  'read-write': 'readable and writable',
  'read-only': 'read-only',
  none: 'not accessible',
} as const;

const cache = new WeakMap<Analysis, Map<ElementId, ElementState>>();

/** The state of an element in the world on the screen. */
export function stateOf(analysis: Analysis, element: ElementBase): ElementState {
  let states = cache.get(analysis);
  if (!states) cache.set(analysis, (states = new Map()));
  let state = states.get(element.id);
  if (!state) states.set(element.id, (state = readState(analysis, element)));
  return state;
}

/** The state in words, for screen readers and tooltips. */
export function stateLabels(state: ElementState): string[] {
  return [
    ...(state.role === undefined ? [] : [state.role]),
    ...(state.failed ? [state.fenced ? 'fenced' : 'failed'] : []),
    ...(state.access === undefined || state.failed ? [] : [ACCESS_WORDS[state.access]]),
    ...(state.runsOn === undefined ? [] : [state.runsOn === 'nowhere' ? 'stopped' : `running on ${state.runsOn}`]),
    ...(state.findingCount === 0 ? [] : [`${state.findingCount} ${state.findingCount === 1 ? 'finding' : 'findings'}`]),
  ];
}

function readState(analysis: Analysis, element: ElementBase): ElementState {
  const status = engine.draw(analysis).status.get(element.id);
  const own = ownFindings(analysis).get(element.id);
  return {
    // A healthy secondary is a standby, and must not look like a failure.
    access: status?.isSecondary === true ? undefined : status?.access,
    failed: analysis.simulation.failed.has(element.id),
    fenced: analysis.simulation.fenced.has(element.id),
    role: roleOf(analysis, element),
    runsOn: runningPlace(analysis, element),
    worst: own?.worst,
    findingCount: own?.count ?? 0,
  };
}

function roleOf(analysis: Analysis, element: ElementBase): string | undefined {
  if (isA(Replica, element)) return replicaRole(analysis, element);
  const status = engine.draw(analysis).status.get(element.id);
  if (status?.isSecondary === true) return 'secondary';
  return analysis.design.view.titles === 'roles' ? (status?.roleTitle ?? status?.role) : status?.role;
}

/** The role in the simulated state, which after a failover differs from the role in the design. */
function replicaRole({ index, simulation }: Analysis, replica: Replica): string {
  const resource = index.find(Resource, replica.resourceId);
  if (!resource || replica.role === 'tie-breaker') return replica.role;
  return primariesOf(resource, simulation).includes(replica.serverId) ? 'primary' : 'secondary';
}

function runningPlace({ managed, simulation, index }: Analysis, element: ElementBase): string | undefined {
  const home = 'serverId' in element && 'standbyIds' in element ? String(element.serverId) : undefined;
  if (home === undefined) return undefined;
  const manager = managed.find(({ form, elementIds }) => form.type !== 'promotable' && elementIds[0] === element.id);
  if (!manager) return undefined;
  const { startedOn } = placementOf(simulation, manager.id);
  if (startedOn.includes(home)) return undefined;
  const [first] = startedOn;
  return first === undefined ? 'nowhere' : (index.get(first)?.name ?? first);
}
