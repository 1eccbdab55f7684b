import { isPlainPath } from '#core/model/isPlainPath.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { reportOptions } from '#core/rules/reportOptions.ts';
import { FenceDevice } from '../../model/elements.ts';
import { isLoginName, isPlug, isFenceAgentName, isPackageName, usesStonithPlugin } from '../../model/fenceTexts.ts';
import { fenceParameterProblems } from '../../model/optionSyntax.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fence-device-value-malformed',
  title: 'Invalid fence device parameter',
  severity: 'error',
  effect: 'prevents-fencing',
  remedy: 'Correct the value in the field that the finding names, or remove it.',
  sources: [
    { title: 'fence_apc_snmp(8), fence_virsh(8), fence_ipmilan(8)' },
    { title: 'pacemaker-fenced(7), pcmk_host_map' },
    { title: 'sbd(8)', url: 'https://manpages.debian.org/bookworm/sbd/sbd.8.en.html' },
  ],
  appliesTo: [FenceDevice],
  check(device, { index }) {
    const { agent, plugs = [], userName, watchdogDevice, agentName = '', agentPackage, diskIds = [] } = device;
    const hasPlugs = agent === 'fence_apc_snmp' || agent === 'fence_virsh' || agent === 'other';
    const hasLogin = hasPlugs || agent === 'fence_ipmilan';
    return [
      ...(agent === 'other' && !usesStonithPlugin(device)
        ? reportMalformed({
            owner: device,
            index,
            field: 'agentName',
            text: agentName,
            what: 'agent name',
            grammar: 'fence_ followed by letters, digits and _ -',
            isGood: isFenceAgentName,
          })
        : []),
      ...(agent === 'other' && agentPackage !== undefined
        ? reportMalformed({
            owner: device,
            index,
            field: 'agentPackage',
            text: agentPackage,
            what: 'agent package',
            grammar: 'letters, digits and _ . + -',
            isGood: isPackageName,
          })
        : []),
      ...(agent === 'fence_sbd' && diskIds.length > 3
        ? [{ message: `${device.name} has ${diskIds.length} disks, but SBD supports at most 3.` }]
        : []),
      ...reportOptions(device, 'Agent parameters', fenceParameterProblems(device)),
      ...(hasPlugs ? plugs : []).flatMap(({ plug }) =>
        reportMalformed({
          owner: device,
          index,
          field: 'plugs',
          text: plug,
          what: agent === 'fence_virsh' ? 'VM name' : 'outlet',
          grammar: agent === 'fence_apc_snmp' ? 'comma-separated numbers from 1 to 999' : 'letters, digits and _ . + -',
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
