import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { PHASES } from '#bundle/runbook/phases.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { candidateServersOf } from '../../../model/storage/dataMount.ts';
import { lockWaits } from '../../config/lockWaitFiles.ts';

/** Verifies that systemd runs the wait for stale locks, and allows the time for it. Another drop-in can undo either. */
export function lockWaitSteps({ paths, managed }: ViewContext): readonly RunbookStep[] {
  return lockWaits(paths).map(({ service, wait, base }): RunbookStep => {
    const resource = managed.find(({ elementIds, isAuxiliary }) => elementIds[0] === service.id && !isAuxiliary);
    const timeout = resource?.operations.find(({ name }) => name === 'start')?.timeout;
    const seconds = timeout === undefined ? wait.seconds : parseInt(timeout, 10);
    const [unit, script] = [`${wait.unit}.service`, `/${base}.sh`].map(quoteShell);
    const failure = (problem: string): string =>
      `fail ${quoteShell(`${wait.unit} ${problem}, so it may not start after a failover. Run ${PHASES.files.file} again, and check systemctl cat ${wait.unit}`)}`;
    return {
      phase: 'verify',
      stage: 'lock-wait',
      title: `Check that ${wait.unit} waits for the locks of a dead host`,
      hostIds: candidateServersOf(service),
      run: `{ [ -s ${script} ] && systemctl show --property=ExecStartPre ${unit} | grep -F ${script} >/dev/null; } ||
  ${failure('does not wait for the locks of a dead host')}
allows_start_of ${unit} ${seconds} ||
  ${failure(`has less than ${seconds} s to start`)}`,
      elementIds: [service.id],
    };
  });
}
