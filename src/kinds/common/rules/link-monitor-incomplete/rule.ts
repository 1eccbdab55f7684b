import { isIpAddress } from '#core/network/isIpAddress.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import { commonInterface, linksUnder } from '../../model/links/links.ts';

export const rule = defineRule({
  id: 'common/link-monitor-incomplete',
  title: 'Link monitor has nothing to check',
  severity: 'error',
  effect: 'prevents-start',
  remedy:
    'For ping, enter IP addresses as targets. For ethmonitor, enter the same interface on the address of each server.',
  sources: [{ title: 'ocf_heartbeat_ethmonitor(7)' }, { title: 'ocf_pacemaker_ping(7)' }],
  appliesTo: [FloatingAddress],
  check(address, { index }) {
    if (address.monitor === 'ping') {
      const target = { field: 'pingHosts', what: 'ping target', grammar: 'an IP address', isGood: isIpAddress };
      const hosts = address.pingHosts?.length ? address.pingHosts : [''];
      return [...new Set(hosts)].flatMap((text) => reportMalformed({ ...target, text, owner: address, index }));
    }
    const links = linksUnder(address, index);
    if (address.monitor === undefined || links.length === 0 || commonInterface(address, index) !== undefined) return [];
    return [
      {
        message: `${address.name} uses ethmonitor, but its servers do not all have the same valid interface name in ${formatName(index, address.networkId)}.`,
        related: links.flatMap((link) => link?.id ?? []),
        ...(links.every((link) => link && link.interfaceName === undefined) && { isMissingValue: true }),
      },
    ];
  },
});
