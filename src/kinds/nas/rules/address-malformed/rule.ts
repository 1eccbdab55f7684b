import { isIpAddress } from '#core/network/isIpAddress.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filer } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'nas/address-malformed',
  title: 'Invalid filer IP address',
  severity: 'error',
  remedy: 'Enter a valid IPv4 or IPv6 address.',
  sources: [{ title: 'hosts(5)' }],
  appliesTo: [Filer],
  originFields: ['filer.ip'],
  scope: 'design',
  check(filer, { index }) {
    const grammar = 'four numbers from 0 to 255 separated by dots, or an IPv6 address';
    const heads = filer.heads === 'pair' ? (filer.headIps ?? []) : [];
    return [
      ...reportMalformed({
        owner: filer,
        index,
        field: 'ip',
        text: filer.ip,
        what: 'IP address',
        grammar,
        isGood: isIpAddress,
      }),
      ...[...new Set(heads)].flatMap((text) =>
        reportMalformed({
          owner: filer,
          index,
          field: 'headIps',
          text,
          what: 'NAS head address',
          grammar,
          isGood: isIpAddress,
        }),
      ),
    ];
  },
});
