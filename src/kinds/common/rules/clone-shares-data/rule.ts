import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { dataMountOf } from '../../model/storage/dataMount.ts';
import { Service } from '../../model/elements/index.ts';
import { presetOf } from '../../model/presets/servicePresets.ts';
import { runsOnOneServer } from '../runsOnOneServer.ts';
import { wouldShareData } from '../wouldShareData.ts';

export const rule = defineRule({
  id: 'common/clone-shares-data',
  title: 'Several instances of a service write the same data',
  severity: 'error',
  effect: 'corrupts-data',
  remedy: 'Run the service on one server at a time.',
  sources: [{ title: 'Pacemaker Explained, clones' }],
  appliesTo: [Service],
  originFields: ['service.dataPath'],
  check(service, context) {
    const { index } = context;
    if (service.runsOn !== 'all' || service.standbyIds.length === 0) return [];
    const mount = dataMountOf(service, service.serverId, index);
    const { software } = presetOf(service);
    if ((!wouldShareData(service, mount) && service.role !== 'guest') || runsOnOneServer([service], context)) return [];
    return [
      {
        message: `${service.name} runs on all of its servers with the same data, but ${software} needs exclusive access to it.`,
        related: mount ? [mount.id] : [],
        fix: {
          label: `Run ${service.name} on one server at a time`,
          edit: (design) => patchElement(design, service.id, { runsOn: undefined }),
        },
      },
    ];
  },
});
