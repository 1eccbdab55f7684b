import { FenceDevice } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { mayHaveOtherVersion, parameterProblems } from '../fenceParameters.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fence-parameter-invalid',
  title: 'Unknown or missing fence agent parameter',
  severity: 'error',
  effect: 'prevents-fencing',
  remedy: 'Correct the agent parameters. If your version of the agent differs, waive this finding.',
  sources: [{ title: 'stonith_admin(8), --metadata' }],
  field: 'parameters',
  appliesTo: [FenceDevice],
  // The result depends on a waiver, which is not part of a group.
  scope: 'design',
  check: (device, { design }) =>
    mayHaveOtherVersion(device, design) ? [] : parameterProblems(device).map((message) => ({ message })),
});
