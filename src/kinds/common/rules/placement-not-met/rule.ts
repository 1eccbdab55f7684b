import { memoize } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { defineRule, type RuleContext } from '#core/rules/rule.ts';
import { Service } from '../../model/elements/index.ts';
import { isCloned, relationsOf, type ServiceRelation } from '../../model/services/servicePlacement.ts';
import { activeHosts } from '../../simulation/currentHost.ts';

const WORDS = { with: 'run together with', apart: 'stay apart from', after: 'start after' } as const;

export const rule = defineRule({
  id: 'common/placement-not-met',
  title: 'Placement constraint cannot be met',
  severity: 'warning',
  remedy: 'Remove the constraint, or change the servers or the data directories of the services.',
  sources: [{ title: 'Pacemaker Explained, resource constraints' }],
  appliesTo: [Service],
  check(service, context) {
    const isPrevented = service.runsOn === 'all' && !isCloned(service, context.index);
    return [
      ...(isPrevented
        ? [{ message: `${service.name} is set to run on all servers, but only one at a time can use its storage.` }]
        : []),
      ...relationsOf(service, context.index).flatMap((relation) => {
        const why = whyNotMet(service, relation, context);
        const { type, other } = relation;
        const message = `${service.name} is set to ${WORDS[type]} ${other.name}, but ${why}.`;
        return why === undefined ? [] : [{ message, related: [other.id] }];
      }),
    ];
  },
});

/** Why the constraint is not met in the simulated state without failures. Undefined if it is met. */
function whyNotMet(service: Service, { type, other }: ServiceRelation, context: RuleContext): string | undefined {
  const [own, theirs] = [service, other].map(({ serverId }) => managerOn(serverId, context.managers));
  if (own?.decidesBy !== 'votes' || own.elementId !== theirs?.elementId)
    return 'they are not in the same Pacemaker cluster';
  if (type === 'after' && startsAfter(other, context).has(service)) return 'the start order is circular';
  if (type !== 'after' && isContradictory(service, other, context))
    return `they are also set to ${type === 'with' ? 'stay apart' : 'run together'}`;
  // The order of the services decides which side of a contradiction prevails, so only the contradiction is reported.
  if (contradictoryClusters(context).has(own.elementId)) return undefined;
  const [here, there] = [activeHosts(service, context), activeHosts(other, context)];
  if (here.length === 0) return 'with all of its constraints it runs on no server';
  const isTogether = here.some((id) => there.includes(id));
  if (type === 'apart' && isTogether) return 'their storage or other constraints keep them on one server';
  return type === 'with' && !isTogether ? 'other constraints keep them apart' : undefined;
}

const contradictoryClusters = memoize((context: RuleContext): ReadonlySet<ElementId | undefined> => {
  const services = context.index
    .all(Service)
    .filter((service) =>
      relationsOf(service, context.index).some(({ other }) => isContradictory(service, other, context)),
    );
  return new Set(services.map(({ serverId }) => managerOn(serverId, context.managers)?.elementId));
});

/** True if two services must both run together and stay apart. */
function isContradictory(a: Service, b: Service, { index }: RuleContext): boolean {
  const types = (from: Service, to: Service): readonly ServiceRelation['type'][] =>
    relationsOf(from, index).flatMap(({ type, other }) => (other === to ? type : []));
  const all = new Set([...types(a, b), ...types(b, a)]);
  return all.has('with') && all.has('apart');
}

/** The service and everything that it starts after, directly or not. */
function startsAfter(service: Service, { index }: RuleContext): ReadonlySet<Service> {
  const reached = new Set([service]);
  for (const each of reached) {
    for (const { type, other } of relationsOf(each, index)) if (type === 'after') reached.add(other);
  }
  return reached;
}
