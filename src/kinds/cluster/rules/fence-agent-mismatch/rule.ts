import { optionsByName } from '#core/model/optionList.ts';
import { FenceDevice } from '../../model/elements.ts';
import { fenceAgentName, fencesStorage } from '../../model/fenceMethod.ts';
import { isFenceAgentName, usesStonithPlugin } from '../../model/fenceTexts.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { FENCE_AGENTS } from '../fenceAgentMetadata.ts';

/** The parameters that Pacemaker reads itself (pacemaker-fenced(7)). */
const OF_PACEMAKER =
  /^pcmk_(host_(argument|map|list|check)|delay_(max|base)|action_limit|(reboot|off|on|list|monitor|status)_(action|timeout|retries))$/;

export const rule = definePacemakerRule({
  id: 'cluster/fence-agent-mismatch',
  title: 'Fence agent or parameter is not known',
  severity: 'warning',
  remedy:
    'Correct the agent name, fencing method or agent parameters. If your version of the agent differs, waive this finding.',
  sources: [{ title: 'stonith_admin(8), --metadata' }, { title: 'pacemaker-fenced(7)' }],
  appliesTo: [FenceDevice],
  originFields: ['fence-device.targetIds'],
  check(device) {
    const agent = fenceAgentName(device);
    if (usesStonithPlugin(device))
      return [
        {
          message: `${device.name} uses the STONITH plugin ${agent}, which Quorate cannot check or include in a bundle.`,
        },
      ];
    if (!isFenceAgentName(agent)) return [];
    const metadata = FENCE_AGENTS.get(agent);
    if (!metadata)
      return [{ message: `${device.name} uses ${agent}, which is not among the agents that Quorate can check.` }];
    const given = namesOf(device);
    const unknown = given.filter((name) => !metadata.parameters.has(name) && !OF_PACEMAKER.test(name));
    // Agents accept the deprecated names as well.
    const isGiven = (name: string): boolean => given.includes(name) || given.includes(OLD_NAMES.get(name) ?? name);
    const missing = device.agent === 'other' ? metadata.required.filter((name) => !isGiven(name)) : [];
    const staysOn = /^fence_(scsi|mpath)$/.test(agent) && !fencesStorage(device);
    return [
      ...unknown.map((name) => `${device.name} sets the parameter "${name}", which ${agent} does not have.`),
      ...missing.map((name) => `${device.name} does not set the parameter "${name}", which ${agent} requires.`),
      ...(staysOn
        ? [`The fencing method of ${device.name} is power control, but ${agent} only revokes storage access.`]
        : []),
    ].map((message) => ({ message }));
  },
});

const OLD_NAMES: ReadonlyMap<string, string> = new Map([
  ['ip', 'ipaddr'],
  ['username', 'login'],
]);

/** The names of the user-specified parameters. Parameters that Quorate generates for a built-in agent need no check. */
function namesOf({ agent, ip, userName, parameters }: FenceDevice): readonly string[] {
  const login = [...(ip === '' ? [] : ['ip']), ...(userName === undefined ? [] : ['username', 'password_script'])];
  return [...new Set([...(agent === 'other' ? login : []), ...Object.keys(optionsByName(parameters))])];
}
