import { isPlainPath } from '../../../../core/model/isPlainPath.ts';
import { reportMalformed } from '../../../../core/rules/reportMalformed.ts';
import { FenceDevice } from '../../model/elements.ts';
import { isLoginName, isPlug } from '../../model/fenceTexts.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fence-device-value-malformed',
  title: 'Invalid fence device parameter',
  severity: 'error',
  remedy:
    'Enter outlets as comma-separated numbers, VM names and usernames without spaces, and the watchdog as a path.',
  sources: [
    { title: 'fence_apc_snmp(8), fence_virsh(8), fence_ipmilan(8)' },
    { title: 'pacemaker-fenced(7), pcmk_host_map' },
    { title: 'sbd(8)', url: 'https://manpages.debian.org/bookworm/sbd/sbd.8.en.html' },
  ],
  appliesTo: [FenceDevice],
  check(device, { index }) {
    const { agent, plugs = [], userName, watchdogDevice } = device;
    const hasPlugs = agent === 'fence_apc_snmp' || agent === 'fence_virsh';
    const hasLogin = hasPlugs || agent === 'fence_ipmilan';
    return [
      ...(hasPlugs ? plugs : []).flatMap(({ plug }) =>
        reportMalformed({
          owner: device,
          index,
          field: 'plugs',
          text: plug,
          what: agent === 'fence_virsh' ? 'VM name' : 'outlet',
          grammar: agent === 'fence_virsh' ? 'letters, digits and _ . + -' : 'comma-separated numbers from 1 to 999',
          isGood: (text) => isPlug(agent, text),
        }),
      ),
      ...(hasLogin && userName !== undefined
        ? reportMalformed({
            owner: device,
            index,
            field: 'userName',
            text: userName,
            what: 'username',
            grammar: 'letters, digits and _ . @ -',
            isGood: isLoginName,
          })
        : []),
      ...(agent === 'fence_sbd' && watchdogDevice !== undefined
        ? reportMalformed({
            owner: device,
            index,
            field: 'watchdogDevice',
            text: watchdogDevice,
            what: 'watchdog',
            grammar: 'an absolute path without special characters',
            isGood: isPlainPath,
          })
        : []),
    ];
  },
});
