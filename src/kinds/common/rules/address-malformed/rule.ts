import { isIpAddress } from '#core/network/isIpAddress.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Address } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/address-malformed',
  title: 'Invalid IP address',
  severity: 'error',
  remedy: 'Enter a valid IPv4 or IPv6 address.',
  sources: [{ title: 'inet_pton(3)' }],
  appliesTo: [Address],
  originFields: ['address.ip'],
  check(address, { index }) {
    return reportMalformed({
      owner: address,
      index,
      field: 'ip',
      text: address.ip,
      what: 'IP address',
      grammar: 'four numbers from 0 to 255 separated by dots, or an IPv6 address',
      isGood: isIpAddress,
    });
  },
});
