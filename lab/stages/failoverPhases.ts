import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PHASE_LABELS, type RecoveryPhase } from '../../src/core/resilience/report.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { faultOf } from '../plan/faultPlan.ts';
import type { FaultName } from '../support/faultNames.ts';
import type { Check, Lab } from './stage.ts';

type Phase = RecoveryPhase['phase'];

/** The log messages that end each phase, in order. The last match counts, because a group has several resources. */
const PHASE_ENDS: readonly (readonly [Phase, RegExp])[] = [
  ['detection', /A processor failed, forming new configuration/],
  ['membership', /A new membership .* was formed/],
  ['fencing', /Peer \S+ was terminated/],
  ['promotion', /Result of promote operation for \S+ on \S+: (ok|OK)/],
  ['mount', /Result of start operation for p_fs_\S+ on \S+: (ok|OK)/],
  ['locks', /The lock on .* was released/],
  ['start', /Result of start operation for p_\S+ on \S+: (ok|OK)/],
];

/** The seconds of each phase that the journal shows. It has Unix timestamps, and `since` is the time of the failure. */
export function readPhases(journal: string, since: number): ReadonlyMap<Phase, number> {
  const lines = journal.split('\n');
  const phases = new Map<Phase, number>();
  let start = since;
  for (const [phase, pattern] of PHASE_ENDS) {
    const end = parseFloat(lines.findLast((line) => pattern.test(line)) ?? '');
    if (!(end >= start)) continue;
    phases.set(phase, end - start);
    start = end;
  }
  return phases;
}

/** The phases after a server was lost, from the journal of a survivor. Those of the active server come with their estimate. */
export async function measurePhases(
  { plan, guests }: Lab,
  fault: FaultName,
  lostAt: number,
): Promise<readonly Check[]> {
  const serverId = faultOf('active', plan, plan.analysis)?.element.id;
  const service =
    fault === 'active'
      ? analyzeResilience(plan.analysis, 1).services.find(({ activeServerId }) => activeServerId === serverId)
      : undefined;
  const survivor = guests.find(
    (guest) => guest.isRunning && plan.analysis.managers.some(({ serverIds }) => serverIds.includes(guest.plan.id)),
  );
  if (!survivor) return [];
  // The guests take their time from this machine.
  const since = lostAt / 1000;
  const command = `journalctl --no-pager --output short-unix --since @${Math.floor(since)}`;
  const { stdout } = await survivor.attempt(command, { seconds: 60 });
  await writeFile(join(survivor.folder, fault === 'active' ? 'failover.log' : `${fault}.log`), stdout);
  return [...readPhases(stdout, since)].map(([phase, seconds]) => {
    const estimate = service?.rtoPhases.find((one) => one.phase === phase)?.seconds ?? 0;
    return {
      subject: `${PHASE_LABELS[phase]}${service ? ` (estimated: ${estimate} s)` : ''}`,
      observed: `${seconds.toFixed(1)} s`,
    };
  });
}
