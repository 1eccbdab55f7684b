import { isA } from '#core/model/element.ts';
import { defineConflictRule, describeConflict } from '#core/rules/defineConflictRule.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { DISK_DEVICE } from '../../model/claims.ts';
import { Disk } from '../../model/elements/index.ts';

export const rule = defineConflictRule({
  id: 'common/device-duplicate',
  title: 'Duplicate device path on a server',
  severity: 'error',
  effect: 'corrupts-data',
  remedy: 'Assign a unique device path to each disk.',
  sources: [{ title: 'drbd.conf(5), disk' }],
  field: 'device',
  claims: [DISK_DEVICE],
  originFields: ['disk.device'],
  message: (disk, conflicts) =>
    conflicts.all.every(({ other, overlap }) => overlap === 'same' && isA(Disk, other.element))
      ? `${formatQualifiedName(disk, conflicts.index)} uses ${disk.device}, which is also the device of another disk on the same server.`
      : describeConflict(disk, conflicts),
});
