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

export interface CommandRun extends CommandCost {
  /** The exit code. Null if the command was stopped. */
  readonly status: number | null;
  /** What it wrote to standard error. */
  readonly messages: string;
}

/** Runs a program with Node, and stops it after `timeout` milliseconds. */
export function attempt(args: readonly string[], cwd: string, timeout: number = 0): CommandRun {
  const started = performance.now();
  const { status, output } = spawnSync(process.execPath, ['--import', REPORT_MEMORY, ...args], {
    cwd,
    timeout,
    killSignal: 'SIGKILL',
    maxBuffer: Infinity,
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
  });
  const milliseconds = performance.now() - started;
  return { milliseconds, bytes: Number(String(output[3])) * 1024, status, messages: String(output[2]) };
}

/** The cost of a command that must succeed. */
export function measure(args: readonly string[], cwd: string): CommandCost {
  const run = attempt(args, cwd);
  if (run.status !== 0) throw new Error(`${args.join(' ')} exited with code ${run.status}.\n${run.messages}`);
  return run;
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
