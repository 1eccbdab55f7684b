import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { servicesOn } from '#kinds/common/index.ts';
import { GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/volume-under-mail',
  title: 'Mail spool on GlusterFS',
  severity: 'warning',
  labSeverity: 'info',
  remedy:
    'Store the spool on DRBD, on a LUN or in virtual machine disk images on the volume, or use Cyrus replication.',
  risk: 'Mail is slow on GlusterFS, because each message is a small file that takes several round trips to all copies. Block storage, such as DRBD or a SAN, is faster.',
  sources: [
    {
      title: 'Cyrus IMAP, storage considerations',
      url: 'https://www.cyrusimap.org/imap/concepts/deployment/storage.html',
    },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const spools = servicesOn(volume, index).filter(({ role }) => role === 'imap');
    if (spools.length === 0) return [];
    const users = spools.flatMap((service) => service.users ?? []);
    const count = users.length === 0 ? '' : ` (${users.reduce((sum, some) => sum + some, 0)} users)`;
    return [
      {
        message: `${volume.name} stores each message for ${formatNames(spools)}${count} as a small file, which takes several round trips to all bricks.`,
        related: spools.map(({ id }) => id),
      },
    ];
  },
});
