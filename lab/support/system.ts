import { spawn, type ChildProcess } from 'node:child_process';
import { appendFileSync, openSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

/** A failure that is reported without a stack trace. */
export class LabError extends Error {}

export interface RunOptions {
  readonly input?: string | Uint8Array;
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Kills the command after this time. */
  readonly seconds?: number;
  /** Kills the command when it is aborted. */
  readonly signal?: AbortSignal;
  /** Appends the output to this file. */
  readonly log?: string;
  readonly onLine?: (line: string) => void;
}

export interface RunResult {
  readonly ok: boolean;
  readonly stdout: string;
  /** Standard output and standard error. */
  readonly output: string;
}

/** Runs a command to its end. */
export function attempt(command: readonly string[], options: RunOptions = {}): Promise<RunResult> {
  const [program = '', ...args] = command;
  const { input, cwd, env, seconds, signal, log, onLine } = options;
  const timeout = seconds === undefined ? undefined : seconds * 1000;
  const child = spawn(program, args, { cwd, env: { ...process.env, ...env }, timeout, signal, killSignal: 'SIGKILL' });
  let [stdout, output, partial] = ['', '', ''];
  const collect = (text: string): void => {
    output += text;
    if (log) appendFileSync(log, text);
    const lines = (partial + text).split('\n');
    partial = lines.pop() ?? '';
    for (const line of lines) onLine?.(line);
  };
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    stdout += text;
    collect(text);
  });
  child.stderr.setEncoding('utf8').on('data', collect);
  // A command may exit without reading its input. Its exit status reports any failure.
  child.stdin.on('error', () => undefined).end(input);
  return new Promise((resolve) => {
    child.on('error', ({ message }) => resolve({ ok: false, stdout, output: output + message }));
    child.on('close', (code) => resolve({ ok: code === 0, stdout, output }));
    // A shared SSH connection keeps the pipes of a killed client open.
    child.on('exit', (_, killedBy) => killedBy && resolve({ ok: false, stdout, output }));
  });
}

/** Runs a command and returns its standard output. Throws if it fails. */
export async function run(command: readonly string[], options: RunOptions = {}): Promise<string> {
  return outputOf(await attempt(command, options), command[0] ?? '');
}

/** The standard output of a successful command. Otherwise throws an error with the end of its output. */
export function outputOf({ ok, stdout, output }: RunResult, what: string): string {
  if (ok) return stdout;
  throw new LabError(`${what} failed:\n${output.trimEnd().split('\n').slice(-25).join('\n')}`);
}

/** Starts a daemon in the foreground. It ends with the PID namespace of the lab at the latest. */
export function startDaemon(command: readonly string[], log: string, env: RunOptions['env'] = {}): ChildProcess {
  const [program = '', ...args] = command;
  const file = openSync(log, 'a');
  return spawn(program, args, { stdio: ['pipe', file, file], env: { ...process.env, ...env }, detached: true });
}

/** Repeats a test until it passes. Throws after the given time. */
export async function waitFor(what: string, seconds: number, test: () => Promise<boolean> | boolean): Promise<void> {
  const end = Date.now() + seconds * 1000;
  while (!(await test())) {
    if (Date.now() > end) throw new LabError(`Timed out after ${seconds} s while waiting for ${what}.`);
    await sleep(500);
  }
}

/** Prints a line of progress with the time since the start of the process. */
export function progress(text: string): void {
  const seconds = Math.round(process.uptime());
  console.log(`[${String(Math.floor(seconds / 60)).padStart(2)}:${String(seconds % 60).padStart(2, '0')}] ${text}`);
}
