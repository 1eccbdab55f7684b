import { TARGET_OS } from '#core/model/design.ts';
import { linesOf, type ConfigLine } from '../files/configFragment.ts';
import { DRILL_SCRIPT } from './phases.ts';
import { hasDrillScript } from './printDrillScript.ts';
import type { RunbookContext } from './runbookContext.ts';
import { BOOTED_STORAGE } from '#core/model/bootedStorage.ts';

export const LAB_STATUS_HEADING = '## Tested on booted hosts';

/** States for each storage type of the design whether today’s scripts have run on the target system. */
export function printLabStatus({ deployment, index }: RunbookContext): readonly ConfigLine[] {
  const { targetOs } = index.design;
  if (deployment.storageTypes.length === 0) return [];
  const system = TARGET_OS[targetOs];
  const rows = deployment.storageTypes.map((type) =>
    BOOTED_STORAGE[targetOs]?.includes(type)
      ? `- ${type}: deployed and failed over on virtual machines with ${system}, in another design.`
      : `- ${type}: **not tested on booted hosts with ${system}**. The files were only checked offline.`,
  );
  const drill = hasDrillScript(deployment) ? DRILL_SCRIPT : '90-failover-drill.md';
  return linesOf(`
${LAB_STATUS_HEADING}

${rows.join('\n')}

A deployment can pass its verification and still not fail over. Test that with \`runbook/${drill}\` before production use.`);
}
