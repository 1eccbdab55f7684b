import { waiverKey, type Design } from '#core/model/design.ts';
import { optionsByName } from '#core/model/optionList.ts';
import type { FenceDevice } from '../model/elements.ts';
import { fenceAgentName } from '../model/fenceMethod.ts';
import { FENCE_AGENTS } from './fenceAgentMetadata.ts';

/** The parameters that Pacemaker reads itself (pacemaker-fenced(7)). */
const OF_PACEMAKER =
  /^pcmk_(host_(argument|map|list|check)|delay_(max|base)|action_limit|(reboot|off|on|list|monitor|status)_(action|timeout|retries))$/;

/** True if the device comes from a running cluster, or the author has accepted that its agent differs from the metadata. */
export function mayHaveOtherVersion({ id, imported }: FenceDevice, { waivers }: Design): boolean {
  return imported !== undefined || Object.hasOwn(waivers, waiverKey('cluster/fence-agent-mismatch', id));
}

/** One sentence for each parameter that the agent does not have, or requires and does not get. */
export function parameterProblems(device: FenceDevice): readonly string[] {
  const agent = fenceAgentName(device);
  const metadata = FENCE_AGENTS.get(agent);
  if (!metadata) return [];
  const given = namesOf(device);
  const unknown = given.filter((name) => !metadata.parameters.has(name) && !OF_PACEMAKER.test(name));
  // Agents accept the deprecated names as well.
  const isGiven = (name: string): boolean => given.includes(name) || given.includes(OLD_NAMES.get(name) ?? name);
  const missing = device.agent === 'other' ? metadata.required.filter((name) => !isGiven(name)) : [];
  return [
    ...unknown.map((name) => `${device.name} sets the parameter "${name}", which ${agent} does not have.`),
    ...missing.map((name) => `${device.name} does not set the parameter "${name}", which ${agent} requires.`),
  ];
}

const OLD_NAMES: ReadonlyMap<string, string> = new Map([
  ['ip', 'ipaddr'],
  ['username', 'login'],
]);

/** The names of the user-specified parameters. Parameters that Quorate generates for a built-in agent need no check. */
function namesOf({ agent, ip, userName, parameters }: FenceDevice): readonly string[] {
  const login = [...(ip === '' ? [] : ['ip']), ...(userName === undefined ? [] : ['username', 'password_script'])];
  return [...new Set([...(agent === 'other' ? login : []), ...Object.keys(optionsByName(parameters))])];
}
