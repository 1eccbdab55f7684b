import { defineRule } from '#core/rules/rule.ts';
import { Site, Standby } from '#kinds/common/model/elements/index.ts';
import { belongsToEnd, machinesOf } from '#kinds/common/model/services/standbys.ts';
import { isA } from '#core/model/element.ts';
import { subjectsOf } from '#kinds/common/simulation/availability.ts';
import { isDown } from '../singlePoints.ts';
import { formatNames } from '#core/rules/formatNames.ts';

export const rule = defineRule({
  id: 'common/production-needs-standby',
  title: 'Loss of the standby stops production',
  severity: 'warning',
  remedy: 'Give production its own servers, storage and quorum, or delete the standby link.',
  sources: [{ title: 'votequorum(5)' }],
  appliesTo: [Standby],
  scope: 'design',
  check({ productionId, standbyId }, { index, groups }) {
    const [production, standby] = [index.get(productionId), index.get(standbyId)];
    if (!production || !standby) return [];
    const [own, lost] = [machinesOf(production, index), isA(Site, standby) ? [standbyId] : machinesOf(standby, index)];
    const stopped = groups.flatMap((group) => {
      const running = subjectsOf(group.paths)
        .map(({ element }) => element)
        .filter((one) => (own.includes(one.serverId) || belongsToEnd(one, production, index)) && !isDown(one, group));
      const after = (running.length > 0 ? lost : [])
        .filter((id) => group.index.get(id))
        .reduce((state, id, at) => state.probe(id, at), group);
      return running.filter((one) => isDown(one, after));
    });
    if (stopped.length === 0) return [];
    return [
      {
        message: `${standby.name} is the standby of ${production.name}, but its loss stops ${formatNames(stopped)}.`,
        related: stopped.map(({ id }) => id).sort(),
      },
    ];
  },
});
