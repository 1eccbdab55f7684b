import { Volume } from '../model/elements.ts';
import { isConnectedTo, isUp } from './connect.ts';
import { factsOfVolumes } from './facts.ts';
import { isManaged } from './primaries.ts';
import { logEvent, replicaOn, serverName, type ResourceContext } from './resourceContext.ts';

/**
 * Simulates `drbdadm primary` where no cluster manager decides, and demotes failed primaries, because a server restarts as
 * secondary (drbdadm(8)). It refuses what the kernel refuses (drbd_state.c, valid soft transition).
 */
export function promoteManually(scene: ResourceContext): void {
  const { event, index } = scene.context;
  const primaries = scene.facts.primaries.filter((serverId) => isUp(scene, serverId));
  scene.facts = { ...scene.facts, primaries };
  if (event?.type !== 'promote') return;
  const volume = index.find(Volume, event.elementId);
  if (event.elementId !== scene.resource.id && volume?.resourceId !== scene.resource.id) return;
  if (primaries.includes(event.serverId)) return;
  const name = serverName(scene, event.serverId);
  const refusal = refusalOf(scene, event.serverId);
  if (refusal !== undefined) {
    const text = `${name} is not promoted for ${scene.resource.resourceName}.`;
    logEvent(scene, { text, why: refusal, mood: 'bad' }, [event.serverId]);
    return;
  }
  scene.facts = { ...scene.facts, primaries: [...primaries, event.serverId] };
  const text = `${name} is promoted for ${scene.resource.resourceName}.`;
  logEvent(scene, { text, why: 'An administrator promoted it manually.', mood: 'neutral' }, [event.serverId]);
}

function refusalOf(scene: ResourceContext, serverId: string): string | undefined {
  const { resource, context, facts } = scene;
  const name = serverName(scene, serverId);
  const replica = scene.replicas.find((candidate) => candidate.serverId === serverId);
  if (!replica) return `${name} has no replica of this resource.`;
  if (isManaged(resource, context.simulation)) return 'Promotion is controlled by the cluster manager.';
  if (!isUp(scene, serverId)) return `${name} is down.`;
  const rival = facts.primaries.find((other) => isConnectedTo(scene, serverId, other));
  if (rival !== undefined && resource.mode !== 'dual-primary') return `${serverName(scene, rival)} is primary.`;
  if (!replicaOn(scene, serverId).quorate) return `${name} has no DRBD quorum.`;
  const good = factsOfVolumes(facts).every((volume) =>
    scene.replicas.some(
      (other) =>
        replicaOn({ facts: volume }, other.serverId).disk === 'UpToDate' &&
        (other.serverId === serverId || isConnectedTo(scene, serverId, other.serverId)),
    ),
  );
  return good ? undefined : `${name} has no access to up-to-date data.`;
}
