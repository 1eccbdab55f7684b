import { PassThrough, Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { test as base } from 'vitest';
import { run } from '#cli/run.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { templateNamed } from '../diagrams/drawingOf.ts';
import { withFolder, type Folder } from '../support/folder.ts';

/** Runs the command in this process, with `cwd` as its working directory. */
export async function runIn(cwd: string, args: readonly string[], input: string | Uint8Array = '') {
  const io = { stdin: Readable.from([Buffer.from(input)]), stdout: new PassThrough(), stderr: new PassThrough() };
  const [stdout, stderr] = [buffer(io.stdout), buffer(io.stderr)];
  const before = process.cwd();
  process.chdir(cwd);
  const status = await run(args, io).finally(() => process.chdir(before));
  io.stdout.end();
  io.stderr.end();
  return { status, stdout: await stdout, stderr: await stderr };
}

/** The arguments are a list, or one line that is split at blanks. */
type Quorate = (
  args: string | readonly string[],
  input?: string,
) => Promise<{ status: number; out: string; err: string }>;

/** `quorate` runs the command in this process, in the test's `folder`. Use `folder.sh` only for what needs a process. */
export const test = base.extend<{ folder: Folder; quorate: Quorate }>({
  ...withFolder,
  quorate: ({ folder }, use) =>
    use(async (args, input) => {
      const words = typeof args === 'string' ? args.split(' ').filter(Boolean) : args;
      const { status, stdout, stderr } = await runIn(folder.root, words, input);
      return { status, out: stdout.toString(), err: stderr.toString() };
    }),
});

/** The design file of a template. */
export const template = (id: string): string => printDesign(templateNamed(id));

/** A design with an error that `check --fix` corrects. */
export const fixable = (): string => template('drbd-dual-primary').replace('"protocol": "C"', '"protocol": "A"');
