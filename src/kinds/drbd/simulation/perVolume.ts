import type { ElementId } from '#core/model/element.ts';
import { Volume } from '../model/elements.ts';
import { factsOfVolume, type DiskState, type ReplicaFacts } from './facts.ts';
import { replicaOn, type ResourceContext } from './resourceContext.ts';

const WORST_FIRST: readonly DiskState[] = ['Diskless', 'Inconsistent', 'Outdated', 'UpToDate'];

/** Runs `act` for each volume of a resource. A volume has its own disk states, data generations and quorum, but shares the connections. */
export function perVolume(scene: ResourceContext, act: (scene: ResourceContext) => void): void {
  const volumes = scene.context.index.by(Volume, 'resourceId', scene.resource.id);
  if (volumes.length < 2) return act(scene);
  const play = ({ id }: Volume, name: string): ResourceContext & { readonly id: ElementId } => {
    const part = {
      ...scene,
      id,
      name,
      replicas: scene.replicas.map((one) => ({ ...one, disks: one.disks.filter(({ volumeId }) => volumeId === id) })),
      facts: factsOfVolume(scene.facts, id),
      steps: [],
    };
    act(part);
    return part;
  };
  // What happens to all volumes is told once, of the resource. Otherwise each event names its volume.
  const alike = volumes.map((volume) => play(volume, scene.name));
  const isAlike = new Set(alike.map(({ steps }) => JSON.stringify(steps))).size === 1;
  const parts = isAlike ? alike : volumes.map((volume) => play(volume, volume.name));
  scene.steps.push(...parts.slice(0, isAlike ? 1 : undefined).flatMap(({ steps }) => steps));
  const pairsIn = (list: 'connected' | 'splitBrain'): string[] => [
    ...new Set(parts.flatMap(({ facts }) => facts[list])),
  ];
  scene.facts = {
    ...scene.facts,
    connected: pairsIn('connected').filter((pair) => parts.every(({ facts }) => facts.connected.includes(pair))),
    splitBrain: pairsIn('splitBrain'),
    volumes: Object.fromEntries(parts.map(({ id, facts }) => [id, facts.replicas])),
    replicas: Object.fromEntries(
      scene.replicas.map(({ serverId }) => [serverId, parts.map((part) => replicaOn(part, serverId)).reduce(worstOf)]),
    ),
  };
}

/** The resource agent rates a replica by its worst volume (ocf:linbit:drbd, drbd_update_master_score). */
function worstOf(a: ReplicaFacts, b: ReplicaFacts): ReplicaFacts {
  const latest = (event: 'syncedAt' | 'waitedAt'): Partial<ReplicaFacts> =>
    (a[event] ?? b[event]) === undefined ? {} : { [event]: Math.max(a[event] ?? -1, b[event] ?? -1) };
  return {
    disk: WORST_FIRST.indexOf(a.disk) < WORST_FIRST.indexOf(b.disk) ? a.disk : b.disk,
    generations: [...new Set([...a.generations, ...b.generations])].sort((x, y) => x - y),
    quorate: a.quorate && b.quorate,
    quorumWith: a.quorumWith.filter((id) => b.quorumWith.includes(id)),
    ...latest('syncedAt'),
    ...latest('waitedAt'),
  };
}
