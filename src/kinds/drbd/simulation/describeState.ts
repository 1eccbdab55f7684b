import { groupBy } from '#core/model/groupBy.ts';
import { formatAllNames, formatName, joinNames } from '#core/rules/formatNames.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Resource, Volume } from '../model/elements.ts';
import { factsOfVolume, factsOfVolumes, resourceFacts, type ResourceFacts } from './facts.ts';
import { primariesOf } from './primaries.ts';
import { activityOf, replicaProblemsOf, type ResourceStatus } from './replicaStatus.ts';
import { replicasOf } from './resourceContext.ts';
import { remoteCopiesOf } from '../model/remoteCopies.ts';
import { isServing } from './remoteStates.ts';

/** Describes the primary of each resource and its data, and the state of the other replicas. */
export function describeState({ index, simulation }: ViewContext): readonly string[] {
  return index.all(Resource).flatMap((resource) => {
    const facts = resourceFacts(simulation, resource.id);
    if (!facts) return [];
    const now = { facts, index, simulation };
    const describe = (resourceName: string, own: ResourceFacts): string => {
      const status = { ...now, facts: own };
      return `${[...describePrimaries(resource, resourceName, status), ...describeOthers(resource, status)].join('; ')}.`;
    };
    const alike = [...new Set(factsOfVolumes(facts).map((own) => describe(resource.resourceName, own)))];
    return [
      ...(alike.length === 1
        ? alike
        : index.by(Volume, 'resourceId', resource.id).map(({ id, name }) => describe(name, factsOfVolume(facts, id)))),
      ...describeSplits(resource, now),
    ];
  });
}

function describePrimaries(resource: Resource, resourceName: string, now: ResourceStatus): readonly string[] {
  const copy = remoteCopiesOf(resource.id, now.index).find((one) => isServing(one, now));
  if (copy) return [`${formatName(now.index, copy.serverId)} is primary for ${resourceName}`];
  const primaries = primariesOf(resource, now.simulation).map((id) => ({
    name: formatName(now.index, id),
    flaws: replicaProblemsOf(id, now),
  }));
  const [first, ...rest] = primaries;
  if (!first) return [`No server is primary for ${resourceName}`];
  if (rest.length === 0) {
    const but = first.flaws.length > 0 ? ` but ${joinNames(first.flaws)}` : '';
    return [`${first.name} is primary for ${resourceName}${but}`];
  }
  const flawed = primaries.filter(({ flaws }) => flaws.length > 0);
  return [
    `${joinNames(primaries.map(({ name }) => name))} are primary for ${resourceName} simultaneously`,
    ...flawed.map(({ name, flaws }) => `${name} ${joinNames(flaws)}`),
  ];
}

function describeOthers(resource: Resource, now: ResourceStatus): readonly string[] {
  const primaries = primariesOf(resource, now.simulation);
  const others = replicasOf(resource, now)
    .filter(({ serverId }) => !primaries.includes(serverId))
    .map((replica) => ({ name: formatName(now.index, replica.serverId), doing: activityOf(replica, now) }));
  return [...groupBy(others, ({ doing: [one] }) => one).values()].map((alike) => {
    const [one, several] = alike[0].doing;
    return `${joinNames(alike.map(({ name }) => name))} ${alike.length === 1 ? one : several}`;
  });
}

function describeSplits({ resourceName }: Resource, { facts, index }: ResourceStatus): readonly string[] {
  return facts.splitBrain.map((pair) => {
    const names = formatAllNames(index, pair.split(' '));
    return `${names} have written to ${resourceName} independently and refuse to reconnect (split brain).`;
  });
}
