import { join } from 'node:path';
import { DRILL_SCRIPT } from '../../src/bundle/runbook/phases.ts';
import { hasDrillScript } from '../../src/bundle/runbook/printDrillScript.ts';
import { afterEvent, afterReboot } from '../plan/faultPlan.ts';
import { progress, run } from '../support/system.ts';
import type { NextEvent } from './playEvents.ts';
import type { Lab } from './stage.ts';

/** Runs the bundle's full drill from this machine, as an administrator would from a workstation. */
export function fullDrillEvents({ plan: { deployment }, folder }: Lab): readonly NextEvent[] {
  if (!hasDrillScript(deployment)) return [];
  const nodeIds = deployment.drillNodes.map(({ hostId }) => hostId);
  const fencedIds = deployment.drillNodes.flatMap(({ hostId, fencing }) => (fencing ? hostId : []));
  return [
    (before) => ({
      title: 'Full drill',
      outcomes: [[...nodeIds, ...fencedIds].reduce(afterReboot, before)],
      passesThrough: fencedIds.map((elementId) => afterEvent(before, { type: 'fail', elementId })),
      fencedIds,
      cause: () =>
        run([join(folder, 'bundle/runbook', DRILL_SCRIPT), '--full'], {
          env: { CONFIRM: 'full-drill', QUORATE_SSH: `ssh -F ${join(folder, 'ssh_config')}` },
          log: join(folder, 'full-drill.log'),
          onLine: (line) => /^[- ] /.test(line) && progress(`    ${line}`),
        }),
    }),
  ];
}
