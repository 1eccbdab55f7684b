import { isHostName } from '#core/network/isHostName.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Server } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/host-name-malformed',
  title: 'Invalid hostname',
  severity: 'error',
  remedy: 'Enter the hostname exactly as uname -n prints it, using only letters, digits and hyphens.',
  sources: [{ title: 'hostname(7)' }, { title: 'RFC 1123, 2.1', url: 'https://www.rfc-editor.org/rfc/rfc1123' }],
  appliesTo: [Server],
  originFields: ['server.hostName'],
  check(server, { index }) {
    if (/^localhost(\.|$)/i.test(server.hostName))
      return [
        { message: `The hostname ${server.hostName} names the loopback address on every host.`, field: 'hostName' },
      ];
    return reportMalformed({
      owner: server,
      index,
      field: 'hostName',
      text: server.hostName,
      what: 'hostname',
      grammar: 'dot-separated labels of up to 63 letters, digits and inner hyphens, with a non-numeric last label',
      isGood: isHostName,
    });
  },
});
