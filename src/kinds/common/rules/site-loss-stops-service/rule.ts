import { memoize } from '#core/lazy.ts';
import type { ElementBase } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule, type GroupState } from '#core/rules/rule.ts';
import { memoizeSteps, runSteps, type Steps } from '#core/steps.ts';
import { lossCause } from '../../model/servers/causes.ts';
import { Site } from '../../model/elements/index.ts';
import { locationsOf } from '../../model/servers/failureDomains.ts';
import { subjectsOf } from '../../simulation/availability.ts';
import { isDown, redundantTiers } from '../singlePoints.ts';

export const rule = defineRule({
  id: 'common/site-loss-stops-service',
  title: 'Loss of one site stops a service at another',
  severity: 'warning',
  remedy:
    'Put the deciding vote at a third site, and give each site the storage and fencing that it needs alone. Simulate the failure to see why the service stops.',
  sources: [{ title: 'votequorum(5)' }, { title: 'corosync-qdevice(8)' }],
  appliesTo: [Site],
  scope: 'design',
  prepare: (group) => simulateSiteLosses(group),
  check(site, { groups }) {
    const stopped = outagesBySite(groups).get(site.id);
    if (!stopped) return [];
    const services = stopped.map(({ element }) => element);
    const left = formatNames([...new Set(stopped.flatMap(({ sitesLeft }) => sitesLeft))]);
    return [
      {
        message: `The loss of ${site.name} stops ${formatNames(services)}, although ${services.length > 1 ? 'they have servers' : 'it has a server'} at ${left}.`,
        related: services.map(({ id }) => id).sort(),
        cause: lossCause(site),
      },
    ];
  },
});

interface Outage {
  readonly site: Site;
  readonly element: ElementBase;
  /** The sites of its remaining servers. */
  readonly sitesLeft: readonly Site[];
}

const outagesBySite = memoize((groups: readonly GroupState[]) =>
  groupBy(
    groups.flatMap((group) => runSteps(simulateSiteLosses(group))),
    ({ site }) => site.id,
  ),
);

const simulateSiteLosses = memoizeSteps(function* (group: GroupState): Steps<readonly Outage[]> {
  const { index, paths } = group;
  const sites = index.all(Site).filter(isSite);
  if (sites.length < 2) return [];
  const subjects = [...subjectsOf(paths), ...redundantTiers(index)].filter(({ element }) => !isDown(element, group));
  const outages: Outage[] = [];
  for (const site of subjects.length > 0 ? sites : []) {
    yield;
    const after = group.probe(site.id, 0);
    for (const { element, serverIds } of subjects) {
      const sitesLeft = serverIds
        .flatMap((id) => index.get(id) ?? [])
        .map((server) => locationsOf(server, index))
        .flatMap((places) => (places.includes(site) ? [] : (places.find(isSite) ?? [])));
      if (sitesLeft.length > 0 && isDown(element, after)) outages.push({ site, element, sitesLeft });
    }
  }
  return outages;
});

function isSite({ scale }: Site): boolean {
  return scale === 'site';
}
