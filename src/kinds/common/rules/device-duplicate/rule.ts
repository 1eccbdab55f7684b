import { findDuplicates } from '../../../../core/rules/findDuplicates.ts';
import { formatQualifiedName } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Disk } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/device-duplicate',
  title: 'One device for two disks of a server',
  severity: 'error',
  remedy: 'Give each disk its own device path.',
  sources: [{ title: 'drbd.conf(5), disk' }],
  appliesTo: [Disk],
  check(disk, { index }) {
    const others = findSharers(disk, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${formatQualifiedName(disk, index)} is ${disk.device}, and so is another disk of the same server.`,
        related: others.map(({ id }) => id),
      },
    ];
  },
});

const findSharers = findDuplicates(Disk, ({ serverId, device }) => (device === '' ? [] : [`${serverId} ${device}`]));
