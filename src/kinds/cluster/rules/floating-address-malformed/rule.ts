import { isIpAddress } from '#core/network/isIpAddress.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { FloatingAddress } from '#kinds/common/index.ts';

export const rule = defineRule({
  id: 'cluster/floating-address-malformed',
  title: 'Invalid virtual IP address',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Enter a valid IPv4 or IPv6 address.',
  sources: [{ title: 'ocf_heartbeat_IPaddr2(7), ip' }],
  appliesTo: [FloatingAddress],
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
