import { isA } from '#core/model/element.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf, Filesystem, Mount, storageUsersOf } from '#kinds/common/index.ts';
import { Lun } from '../../model/elements.ts';
import { initiatorsOf } from '../../model/sanPaths.ts';

export const rule = defineRule({
  id: 'san/lun-mapped-to-bystander',
  title: 'LUN mapped to a server that does not use it',
  severity: 'warning',
  remedy:
    'Check whether the server needs the LUN. If it does not, remove the mapping or make it a standby server for the mount.',
  sources: [{ title: 'targetcli(8), ACLs' }, { title: 'NetApp ONTAP SAN configuration: LUN masking' }],
  appliesTo: [Lun],
  check(lun, { index }) {
    const isMountsOnly = index
      .referrers(lun.id)
      .every(({ element }) => isA(Filesystem, element) || isA(Mount, element));
    const users = new Set(storageUsersOf(index, lun.id).flatMap(candidateServersOf));
    if (!isMountsOnly || users.size === 0) return [];
    const idle = initiatorsOf(index, lun).filter(({ serverId }) => !users.has(serverId));
    if (idle.length === 0) return [];
    return [
      {
        message: `${lun.name} is mapped to ${formatNames(idle.map(({ serverId }) => index.get(serverId)))} but is never mounted there, so it could be overwritten by accident.`,
        related: idle.map(({ serverId }) => serverId),
      },
    ];
  },
});
