import { formatName } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { dataMountOf } from '../../model/dataMount.ts';
import { Service } from '../../model/elements/index.ts';
import { mayMoveWithoutData } from '../mayMoveWithoutData.ts';
import { moveDataToMount } from '../moveDataToMount.ts';

export const rule = defineRule({
  id: 'common/service-without-mount',
  title: 'A service that keeps its data on the OS disk',
  severity: 'warning',
  remedy: 'Mount storage at or above the data path, or move the data path below a mount.',
  sources: [
    { title: 'systemd.unit(5), RequiresMountsFor=' },
    { title: 'Kolab documentation, deployment on redundant servers' },
  ],
  appliesTo: [Service],
  check(service, context) {
    const { index } = context;
    if (dataMountOf(service, service.serverId, index) || mayMoveWithoutData(service, index)) return [];
    return [
      {
        message: `${service.name} keeps its data at ${service.dataPath || 'no path'}, where ${formatName(index, service.serverId)} mounts nothing.`,
        related: [service.serverId],
        fix: moveDataToMount(service, context),
      },
    ];
  },
});
