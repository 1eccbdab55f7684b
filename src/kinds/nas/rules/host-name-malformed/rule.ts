import { isHostName } from '#core/network/isHostName.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filer, NfsServer } from '../../model/elements.ts';
import type { NfsHost } from '../../model/nfsHosts.ts';

export const rule = defineRule<NfsHost>({
  id: 'nas/host-name-malformed',
  title: 'Invalid NFS server hostname',
  severity: 'error',
  remedy: 'Enter a hostname such as nas1 or nas1.example.org, with only letters, digits, inner hyphens and dots.',
  sources: [{ title: 'hostname(7)' }, { title: 'nfs(5)' }],
  appliesTo: [Filer, NfsServer],
  originFields: ['filer.hostName', 'nfs-server.hostName'],
  check(host, { index }) {
    return reportMalformed({
      owner: host,
      index,
      field: 'hostName',
      text: host.hostName,
      what: 'hostname',
      grammar: 'dot-separated labels of up to 63 letters, digits and inner hyphens',
      isGood: isHostName,
    });
  },
});
