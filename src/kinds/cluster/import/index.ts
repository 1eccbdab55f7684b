import type { Draft } from '../../../import/draft.ts';
import type { DraftBuilder } from '../../../import/draftBuilder.ts';
import { addCluster } from './addCluster.ts';

export { importClusters } from './importClusters.ts';

/** Makes a Pacemaker cluster of every group of servers in a draft. */
export function completeDraft(draft: Draft, builder: DraftBuilder): Draft {
  for (const group of draft.serverGroups ?? []) addCluster(builder, group);
  return {
    ...draft,
    elements: [...draft.elements, ...builder.elements],
    problems: [...draft.problems, ...builder.problems],
  };
}
