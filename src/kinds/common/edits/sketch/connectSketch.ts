import { inSequence } from '#core/edits/edit.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { allow, choiceOf, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { laterStep } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { dataMountOf } from '../../model/storage/dataMount.ts';
import { isDependent, membersOf, tiersOf, type Dependent } from '../../model/services/dependencies.ts';
import { Disk, FailureDomain, Network, Server, Service, Tier } from '../../model/elements/index.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import { presetOf } from '../../model/presets/servicePresets.ts';
import { drawArrow } from '../arrows.ts';
import { addDependency, dependentsAt, suggestsDependency } from './dependencies.ts';
import { clusterPeersOf } from '../servers/failoverServers.ts';
import { separateData } from '../services/fitCopies.ts';
import { addToTier, formTier } from './tiers.ts';

/** The meanings of a line between services, tiers, boxes and servers. Undefined if it has none but a plain arrow or a link of storage. */
export function connectSketch(from: ElementBase, to: ElementBase, context: EditContext): Verdict | undefined {
  const { index } = context;
  const [tier, other] = isA(Tier, from) ? [from, to] : [to, from];
  if (isA(Tier, tier) && dependentsAt(other, index).length === 0) return linkMembers(tier, other, context);
  const replicating = replicateMembers(from, to, index);
  if (replicating) return replicating;
  if (!suggestsDependency(from, to, index) || isFailoverLink(from, to, context)) return undefined;
  const pairs = dependentsAt(from, index).flatMap((a) => dependentsAt(to, index).map((b) => [a, b] as const));
  const dependencies = pairs.flatMap(([a, b]) =>
    a === b ? [] : [joinAlike(a, b, context), addDependency(a, b, index)],
  );
  if (dependencies.length === 0) return undefined;
  // From a server, the line may just as well be a plain arrow.
  const verdict = choiceOf([...dependencies, isDependent(from) ? undefined : drawArrow(from, to, index)]);
  return verdict?.ok === true ? { ...verdict, isLine: true } : verdict;
}

/** True if the line is about where a service or an address runs. A service that is linked to a server outside its cluster means what runs there. */
function isFailoverLink(from: ElementBase, to: ElementBase, { index, managers }: EditContext): boolean {
  if (isA(FloatingAddress, from)) return true;
  if (isA(FloatingAddress, to))
    return isA(Server, from) || (isA(Service, from) && clusterPeersOf(from.serverId, managers).length > 0);
  const [service, server] = isA(Service, from) ? [from, to] : [to, from];
  if (!isA(Service, service) || !isA(Server, server)) return false;
  const isPeer = server.id === service.serverId || clusterPeersOf(service.serverId, managers).includes(server.id);
  return isPeer || index.by(Service, 'serverId', server.id).length === 0;
}

/** Two services of the same software are more likely replicas than dependent on each other. */
function joinAlike(a: ElementBase, b: ElementBase, { index }: EditContext): Verdict | undefined {
  if (!isA(Service, a) || !isA(Service, b) || a.role !== b.role || presetOf(a).isIndividual) return undefined;
  const [[first], [second]] = [tiersOf(a, index), tiersOf(b, index)];
  if (first && second) return undefined;
  return first ? addToTier(b, first, index) : second ? addToTier(a, second, index) : formTier([a, b], index);
}

/** Links each member of a tier to storage, or each of their servers to a network or a failure domain. */
function linkMembers(tier: Tier, other: ElementBase, context: EditContext): Verdict | undefined {
  const { index } = context;
  const isStorage = context.isStorage(other) && !isA(Disk, other);
  if (!isStorage && !isA(Network, other) && !isA(FailureDomain, other)) return undefined;
  const services = membersOf(tier, index).filter((member) => isA(Service, member));
  const linkOf = (service: Service, at: EditContext): Verdict =>
    at.link(isStorage ? service.id : service.serverId, other.id);
  const verdicts = services.map((service) => linkOf(service, context));
  if (!verdicts.some(({ ok }) => ok)) return verdicts[0];
  const ids = services.map(({ id }) => id);
  return allow(
    isStorage
      ? `Store the data of ${tier.name} on ${other.name}`
      : `Connect the servers of ${tier.name} to ${other.name}`,
    inSequence([
      ...services.map((service) => laterStep(context, (later) => linkOf(service, later))),
      ...(isStorage ? [buildEdit(index.catalog, (builder) => shareData(builder, ids))] : []),
    ]),
  );
}

/** Members on the same shared storage serve the same directory, unless only one instance may use its data. */
function shareData(builder: EditBuilder, ids: readonly ElementId[]): void {
  const { index } = builder;
  const [first, ...others] = ids.flatMap((id) => index.find(Service, id) ?? []);
  const model = first && dataMountOf(first, first.serverId, index);
  if (!first || !model) return;
  const sharing = others.filter((service) => {
    const mount = dataMountOf(service, service.serverId, index);
    return service.role === first.role && mount?.sourceId === model.sourceId && mount?.path === model.path;
  });
  for (const service of sharing) builder.patch(service, { dataPath: first.dataPath });
  separateData(builder, new Set(sharing.map(({ id }) => id)));
}

/** A line between two members of a tier, or between their servers, says that all members replicate. */
function replicateMembers(from: ElementBase, to: ElementBase, index: DesignIndex): Verdict | undefined {
  const [froms = [], tos = []] = [from, to].map((end) => dependentsAt(end, index));
  const tiersAt = (ends: readonly Dependent[]): Tier[] => ends.flatMap((one) => tiersOf(one, index));
  const tier = tiersAt(froms).find((one) => tiersAt(tos).includes(one));
  if (!tier || froms.some((one) => tos.includes(one))) return undefined;
  if (tier.replication !== undefined) return refuse(`The members of ${tier.name} already replicate.`);
  const edit = buildEdit(index.catalog, (builder) => builder.patch(tier, { replication: 'replication' }));
  return { ...allow(`Make the members of ${tier.name} replicate`, edit), isLine: true };
}
