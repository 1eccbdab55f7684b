import { titlesOf } from '#core/resources/titlesOf.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Cluster } from '../../model/elements.ts';
import { isReactor } from '../../model/managers.ts';
import { startLists } from '../../model/startLists.ts';
import { arrangeUnits, type Unit } from '../../model/units.ts';
import { membersByName } from '../membersByName.ts';

export const rule = defineRule({
  id: 'cluster/reactor-cannot-start',
  title: 'drbd-reactor cannot start a service',
  severity: 'error',
  remedy: 'Place everything that fails over together on one DRBD resource, or use Pacemaker as the cluster manager.',
  sources: [
    {
      title: 'drbd-reactor, promoter.md, Design and Configuration',
      url: 'https://github.com/LINBIT/drbd-reactor/blob/master/doc/promoter.md',
    },
  ],
  field: 'manager',
  appliesTo: [Cluster],
  scope: 'design',
  check(cluster, context) {
    if (!isReactor(cluster)) return [];
    const { index, managed } = context;
    const units = arrangeUnits(
      managed,
      membersByName(cluster.id, index).map(({ serverId }) => serverId),
    );
    const lists = startLists(units);
    const startable = new Set(lists.filter(({ serverIds }) => serverIds.length > 0).flatMap((list) => list.units));
    return units
      .filter((unit) => unit.type !== 'promotable' && !startable.has(unit))
      .map((unit) => ({ message: messageFor(unit, units), related: unit.resources.flatMap((one) => one.elementIds) }));
  },
});

function messageFor(unit: Unit, units: readonly Unit[]): string {
  const titles = joinNames(titlesOf(unit.resources).toSorted());
  const isOne = unit.resources.length === 1;
  const data = units.filter(({ id, type }) => type === 'promotable' && unit.needs.some(({ unitId }) => unitId === id));
  const names = joinNames(data.map(({ resources: [{ title }] }) => title).sort());
  const fact = {
    none: `${isOne ? 'is' : 'are'} not on a DRBD resource`,
    one: `${isOne ? 'has' : 'have'} no server that can run everything on ${names}`,
    several: `${isOne ? 'needs' : 'need'} the resources ${names} at the same time`,
  }[data.length === 0 ? 'none' : data.length === 1 ? 'one' : 'several'];
  return `${titles} ${fact}, so drbd-reactor cannot start ${isOne ? 'it' : 'them'}.`;
}
