import { FenceDevice } from '../../model/elements.ts';
import { fenceAgentName, fencesStorage } from '../../model/fenceMethod.ts';
import { isFenceAgentName, usesStonithPlugin } from '../../model/fenceTexts.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { FENCE_AGENTS } from '../fenceAgentMetadata.ts';
import { mayHaveOtherVersion, parameterProblems } from '../fenceParameters.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fence-agent-mismatch',
  title: 'Fence agent or parameter is not known',
  severity: 'warning',
  effect: 'prevents-fencing',
  remedy:
    'Correct the agent name, fencing method or agent parameters. If your version of the agent differs, waive this finding.',
  sources: [{ title: 'stonith_admin(8), --metadata' }, { title: 'pacemaker-fenced(7)' }],
  appliesTo: [FenceDevice],
  originFields: ['fence-device.targetIds'],
  scope: 'design',
  check(device, { design }) {
    const agent = fenceAgentName(device);
    if (usesStonithPlugin(device))
      return [
        {
          message: `${device.name} uses the STONITH plugin ${agent}, which Quorate cannot check or include in a bundle.`,
          effect: null,
        },
      ];
    if (!isFenceAgentName(agent)) return [];
    if (!FENCE_AGENTS.has(agent))
      return [
        {
          message: `${device.name} uses ${agent}, which is not among the agents that Quorate can check.`,
          effect: null,
        },
      ];
    const staysOn = /^fence_(scsi|mpath)$/.test(agent) && !fencesStorage(device);
    const message = `The fencing method of ${device.name} is power control, but ${agent} only revokes storage access.`;
    // Only for a drawn device is the fault certain, as with `cluster/fence-parameter-invalid`.
    const effect = device.imported ? null : 'prevents-fencing';
    const problems = mayHaveOtherVersion(device, design) ? parameterProblems(device) : [];
    return [
      ...problems.map((problem) => ({ message: problem, effect }) as const),
      ...(staysOn ? [{ message, effect: null }] : []),
    ];
  },
});
