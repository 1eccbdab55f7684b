import { isA, type ElementBase } from '#core/model/element.ts';
import { defineKind, type KindState, type ViewContext } from '#kinds/contract/kind.ts';
import { layers } from './diagram/layers.ts';
import { diagram } from './diagram/parts.ts';
import { edits } from './edits/index.ts';
import { claims } from './model/claims.ts';
import { connections } from './model/connections.ts';
import { RemoteCopy, Replica, Resource, Volume } from './model/elements.ts';
import { placeholderCandidates } from './model/placeholderCandidates.ts';
import { unlistedElements } from './model/unlistedElements.ts';
import { version } from './model/version.ts';
import { describeState } from './simulation/describeState.ts';
import { simulation } from './simulation/index.ts';
import { managed } from './simulation/managed.ts';
import { primariesOf } from './simulation/primaries.ts';
import { isBehind, isServing } from './simulation/remoteStates.ts';
import { noStorage, storage } from './simulation/storage.ts';
import { remoteStandbys } from './model/remoteCopies.ts';

export const drbd = defineKind({
  id: 'drbd',
  title: 'DRBD',
  version,
  elements: [Replica, Resource, Volume, RemoteCopy],
  claims,
  storage,
  noStorage,
  simulation,
  edits,
  layers,
  graphName: 'drbd',
  diagram,
  describeState,
  managed,
  unlistedElements,
  placeholderCandidates,
  stateOf,
  connections,
  standbys: (index) =>
    remoteStandbys(index).map((pair) => ({ ...pair, isBehind: (state) => isBehind(pair.element, state) })),
  migrations: [],
});

export * from './model/elements.ts';
export { splitBrainPolicies } from './model/splitBrainPolicies.ts';

/** After a failover, the role of a replica differs from that in the design. */
function stateOf(element: ElementBase, context: ViewContext): KindState | undefined {
  const { index, simulation } = context;
  if (isA(RemoteCopy, element)) {
    const state = { hasTakenOver: simulation.failed.has(element.id) };
    return isServing(element, context) ? { ...state, role: 'Primary' } : state;
  }
  if (!isA(Replica, element)) return undefined;
  if (simulation.failed.has(element.serverId)) return { role: 'offline' };
  if (element.role === 'tie-breaker') return { role: 'Tiebreaker' };
  const resource = index.find(Resource, element.resourceId);
  return { role: resource && primariesOf(resource, simulation).includes(element.serverId) ? 'Primary' : 'Secondary' };
}
