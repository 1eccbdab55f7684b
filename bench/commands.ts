import { spawnSync } from 'node:child_process';
import type { Cost } from './growth.ts';

/** Writes the peak memory in kB. On Linux, `maxRSS` is at least that of the parent process, and VmHWM is not. */
const REPORT_MEMORY = `data:text/javascript,${encodeURIComponent(`
import { readFileSync, writeSync } from 'node:fs';
const onLinux = () => readFileSync('/proc/self/status', 'utf8').match(/VmHWM:\\s*(\\d+)/)[1];
process.on('exit', () => writeSync(3, process.platform === 'linux' ? onLinux() : String(process.resourceUsage().maxRSS)));
`)}`;

/** One command from the start of its process to the end, with its peak resident memory. */
export interface CommandRun extends Cost {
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
