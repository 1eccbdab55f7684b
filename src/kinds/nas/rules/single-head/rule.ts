import { defineRule } from '#core/rules/rule.ts';
import { Filer } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'nas/single-head',
  title: 'Filer has a single NAS head',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Use a filer with two NAS heads and a virtual IP address.',
  risk: 'The filer has one controller. If that fails, all its clients wait until it is repaired. A second one would take over.',
  sources: [
    {
      title: 'Kolab documentation, deployment on redundant servers',
      url: 'https://docs.kolab.org/deployment-guide/redundant-server.html',
    },
    { title: 'Cyrus IMAP, storage considerations' },
  ],
  appliesTo: [Filer],
  check(filer) {
    return filer.heads === 'pair'
      ? []
      : [{ message: `${filer.name} has one NAS head. If it fails, all clients block.` }];
  },
});
