import { byName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Replica, Resource } from '../../model/elements.ts';
import { switchToDrbd9 } from '../../model/switchToDrbd9.ts';

export const rule = defineRule({
  id: 'drbd/two-generations-on-server',
  title: 'DRBD 8.4 and DRBD 9 on the same server',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Use the same DRBD version for all resources on a server.',
  sources: [
    {
      title: 'LINBIT, DRBD module of distribution kernels',
      url: 'https://github.com/LINBIT/drbd/issues/10',
    },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.generation'],
  check(resource, { index }) {
    if (resource.generation !== '8.4') return [];
    const clashes = index.by(Replica, 'resourceId', resource.id).flatMap(({ serverId }) =>
      index.by(Replica, 'serverId', serverId).flatMap((other) => {
        const newer = index.find(Resource, other.resourceId);
        return newer?.generation === '9' ? [{ serverId, newer }] : [];
      }),
    );
    const [newer] = byName(clashes.map((clash) => clash.newer));
    if (!newer) return [];
    const [server] = byName(
      clashes.flatMap((clash) => (clash.newer.name === newer.name && index.get(clash.serverId)) || []),
    );
    return [
      {
        message: `${resource.name} uses DRBD 8.4 and ${newer.name} uses DRBD 9, but ${formatNames([server])} can load only one kernel module. The configuration for the other version is rejected.`,
        related: [...new Set(clashes.flatMap((clash) => [clash.newer.id, clash.serverId]))],
        fix: switchToDrbd9(resource, index),
      },
    ];
  },
});
