import { spawnSync } from 'node:child_process';
import { percentile } from './statistics.ts';

/** The cost of one command, from the start of its process to the end. */
export interface CommandCost {
  readonly milliseconds: number;
  /** The peak resident memory. */
  readonly bytes: number;
}

/** Writes the peak memory in kB. On Linux, `maxRSS` is at least that of the parent process, and VmHWM is not. */
const REPORT_MEMORY = `data:text/javascript,${encodeURIComponent(`
import { readFileSync, writeSync } from 'node:fs';
const onLinux = () => readFileSync('/proc/self/status', 'utf8').match(/VmHWM:\\s*(\\d+)/)[1];
process.on('exit', () => writeSync(3, process.platform === 'linux' ? onLinux() : String(process.resourceUsage().maxRSS)));
`)}`;

export function measure(args: readonly string[], cwd: string, messages: 'inherit' | 'ignore' = 'inherit'): CommandCost {
  const started = performance.now();
  const { status, output } = spawnSync(process.execPath, ['--import', REPORT_MEMORY, ...args], {
    cwd,
    stdio: ['ignore', 'ignore', messages, 'pipe'],
  });
  const milliseconds = performance.now() - started;
  if (status !== 0) throw new Error(`${args.join(' ')} exited with code ${status}.`);
  return { milliseconds, bytes: Number(String(output[3])) * 1024 };
}

export function summarize(costs: readonly CommandCost[]): CommandCost {
  return {
    milliseconds: percentile(
      costs.map(({ milliseconds }) => milliseconds),
      0.5,
    ),
    bytes: Math.max(...costs.map(({ bytes }) => bytes)),
  };
}
