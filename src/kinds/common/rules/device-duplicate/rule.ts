import { findDuplicates } from '#core/rules/findDuplicates.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Disk } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/device-duplicate',
  title: 'Duplicate device path on a server',
  severity: 'error',
  remedy: 'Assign a unique device path to each disk.',
  sources: [{ title: 'drbd.conf(5), disk' }],
  field: 'device',
  appliesTo: [Disk],
  originFields: ['disk.device'],
  check(disk, { index }) {
    const others = findSharers(disk, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${formatQualifiedName(disk, index)} uses ${disk.device}, which is also the device of another disk on the same server.`,
        related: others.map(({ id }) => id),
      },
    ];
  },
});

const findSharers = findDuplicates(Disk, ({ serverId, device }) => (device === '' ? [] : [`${serverId} ${device}`]));
