import type { ElementId } from '#core/model/element.ts';
import type { SimulationState } from '#core/model/simulationState.ts';
import type { Reaction, SimulationBehavior, SimulationContext } from '#core/simulation/behavior.ts';
import { managedIdOf } from '../model/drbdDevice.ts';
import { Replica, Resource } from '../model/elements.ts';
import { connectReplicas } from './connect.ts';
import { drbdFacts, pairOf, type DrbdFacts, type ReplicaFacts, type ResourceFacts } from './facts.ts';
import { perVolume } from './perVolume.ts';
import { isManaged, primariesOf } from './primaries.ts';
import { promoteManually } from './promoteManually.ts';
import { countQuorum } from './quorum.ts';
import { recordWrites } from './recordWrites.ts';
import { replicasOf, type ResourceContext } from './resourceContext.ts';
import { discardVictims, resyncReplicas } from './resync.ts';
import { concludeCopies, withTakeovers, spreadTakeover, switchSites } from './remoteStates.ts';

/** The simulation behavior of this kind: replicas detect lost and returning peers, and then the primaries write. */
export const simulation: SimulationBehavior = {
  spread: spreadTakeover,
  react: (_facts, context) => play(context, react, false),
  decide: (facts, context) => ({
    facts,
    steps: [],
    fence: [],
    revoked: context.simulation.revoked,
    placements: withTakeovers(placeManually(context), context),
  }),
  settle: (_facts, context) => play(context, settle, true),
  conclude: concludeCopies,
  joinFacts: (facts) => joinFacts(facts as readonly DrbdFacts[]),
};

function joinFacts(facts: readonly DrbdFacts[]): DrbdFacts {
  return {
    resources: Object.fromEntries(facts.flatMap(({ resources }) => Object.entries(resources))),
    lastGeneration: Math.max(0, ...facts.map(({ lastGeneration }) => lastGeneration)),
    at: Math.max(-1, ...facts.map(({ at }) => at)),
    started: true,
    behindIds: facts.flatMap(({ behindIds = [] }) => behindIds),
  };
}

function react(scene: ResourceContext): void {
  const { event } = scene.context;
  perVolume(scene, (volume) => {
    if (event?.type === 'recover' && event.elementId === scene.resource.id) discardVictims(volume);
    switchSites(volume);
    connectReplicas(volume);
    resyncReplicas(volume);
    countQuorum(volume);
  });
  promoteManually(scene);
}

function settle(scene: ResourceContext): void {
  perVolume(scene, recordWrites);
}

function play(context: SimulationContext, act: (scene: ResourceContext) => void, started: boolean): Reaction {
  const before = drbdFacts(context.simulation) ?? initialFacts(context);
  let lastGeneration = before.lastGeneration;
  const played = context.index.all(Resource).map((resource) => {
    const scene: ResourceContext = {
      resource,
      name: resource.resourceName,
      replicas: replicasOf(resource, context),
      context,
      facts: before.resources[resource.id] ?? { replicas: {}, connected: [], splitBrain: [], primaries: [] },
      steps: [],
      nextGeneration: () => (lastGeneration += 1),
    };
    act(scene);
    return scene;
  });
  const resources = Object.fromEntries(
    played.map(({ resource, facts }): [string, ResourceFacts] => [resource.id, facts]),
  );
  const facts: DrbdFacts = { ...before, resources, lastGeneration, at: context.at, started: before.started || started };
  return { facts, steps: played.flatMap((scene) => scene.steps) };
}

/** The state after the initial sync: all disks up to date and connected. Replicas that the design marks as primary count as promoted by hand. */
function initialFacts(context: SimulationContext): DrbdFacts {
  const resources = context.index
    .all(Resource)
    .map((resource) => [resource.id, startResource(resource, context)] as const);
  return { resources: Object.fromEntries(resources), lastGeneration: 0, at: -1, started: false };
}

function startResource(resource: Resource, { index, simulation }: SimulationContext): ResourceFacts {
  const replicas = index.by(Replica, 'resourceId', resource.id);
  const servers = replicas.map((replica) => replica.serverId);
  const facts = replicas.map((replica, at): [string, ReplicaFacts] => [
    replica.serverId,
    {
      disk: replica.role === 'tie-breaker' ? 'Diskless' : 'UpToDate',
      // Later generations count up from 1, and -1 stands for none.
      generations: simulation.effects['starts-split'].has(replica.id) ? [0, -2 - at] : [0],
      quorate: true,
      quorumWith: servers,
    },
  ]);
  const pairs = servers.flatMap((a, at) => servers.slice(at + 1).map((b) => pairOf(a, b)));
  return {
    replicas: Object.fromEntries(facts),
    connected: pairs,
    splitBrain: [],
    primaries: replicas.filter((replica) => replica.role === 'primary').map((replica) => replica.serverId),
  };
}

/** Without a cluster manager, a group runs where its resources are primary, because the switchover script starts it there. */
function placeManually({ index, managed, simulation }: SimulationContext): SimulationState['placements'] {
  const manual = index.all(Resource).filter((one) => one.mode === 'single-primary' && !isManaged(one, simulation));
  if (manual.length === 0) return simulation.placements;
  const hostsOfGroup = new Map<string, readonly ElementId[]>();
  for (const { form, needs, serverIds } of managed) {
    if (form.type !== 'member') continue;
    for (const resource of manual.filter((one) => needs.some(({ managedId }) => managedId === managedIdOf(one)))) {
      const primaries = primariesOf(resource, simulation);
      const hosts = (hostsOfGroup.get(form.group) ?? serverIds).filter((id) => primaries.includes(id));
      hostsOfGroup.set(form.group, hosts);
    }
  }
  const placements = new Map(simulation.placements);
  for (const { id, form } of managed) {
    const startedOn = form.type === 'member' ? hostsOfGroup.get(form.group) : undefined;
    if (!startedOn || placements.has(id)) continue;
    placements.set(id, { startedOn, promotedOn: [], ...(startedOn.length > 1 && { apart: true }) });
  }
  return placements;
}
