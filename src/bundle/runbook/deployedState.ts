import { quoteShell } from '../../formats/shell.ts';
import type { RunbookStep } from './deployment.ts';

/**
 * Shell that succeeds on a host that has remembered a thing: it was made or left to the cluster once, by whichever bundle. The
 * thing is a word for what it is and its name on the host, "DRBD kolab"; both hold no line end.
 */
export function wasDeployed(thing: string): string {
  return `was_deployed ${quoteShell(thing)}`;
}

/** Shell that lets a host remember a thing until the deployment is taken down. */
export function recordDeployed(thing: string): string {
  return `remember_deployed ${quoteShell(thing)}`;
}

/** Things that hosts remember when a script has come so far. */
export interface DeployedRecord extends Pick<RunbookStep, 'phase' | 'title' | 'hostIds' | 'elementIds'> {
  readonly things: readonly string[];
}

/** The step at the end of a script by which hosts remember things; none where there is nothing to remember. */
export function recordSteps({ things, ...step }: DeployedRecord): readonly RunbookStep[] {
  if (things.length === 0 || step.hostIds.length === 0) return [];
  return [
    {
      ...step,
      stage: 'record' as const,
      done: things.map(wasDeployed).join(' &&\n'),
      run: things.map(recordDeployed).join('\n'),
    },
  ];
}
