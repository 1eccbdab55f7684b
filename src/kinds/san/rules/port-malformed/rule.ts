import { isIpAddress } from '#core/network/isIpAddress.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { SanArray, SanController } from '../../model/elements.ts';
import { isWwpn } from '../../model/isWwpn.ts';

export const rule = defineRule({
  id: 'san/port-malformed',
  title: 'Invalid controller port',
  severity: 'error',
  remedy: 'Enter the IP address of the portal, or the WWPN of the port.',
  sources: [{ title: 'iscsiadm(8), portals' }, { title: 'multipath.conf(5)' }],
  appliesTo: [SanController],
  originFields: ['san-controller.port'],
  scope: 'design',
  check(controller, { index }) {
    const transport = index.find(SanArray, controller.arrayId)?.transport;
    return reportMalformed({
      owner: controller,
      index,
      field: 'port',
      text: controller.port,
      what: transport === 'fc' ? 'WWPN' : 'portal address',
      grammar: transport === 'fc' ? '16 hexadecimal digits' : 'an IPv4 or IPv6 address',
      isGood: transport === 'fc' ? isWwpn : isIpAddress,
    });
  },
});
