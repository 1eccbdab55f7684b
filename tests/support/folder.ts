import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { OPTIMIZE_LESS } from './v8Flags.ts';

export const CLI = resolve(import.meta.dirname, '../../dist/cli/quorate.js');

/** An empty folder in which the built command runs. */
export class Folder {
  readonly root = mkdtempSync(join(tmpdir(), 'quorate-'));

  path(name: string): string {
    return join(this.root, name);
  }

  write(name: string, content: string | Uint8Array): void {
    mkdirSync(dirname(this.path(name)), { recursive: true });
    writeFileSync(this.path(name), content);
  }

  /** Writes files into a subfolder, and returns its path. */
  writeAll(name: string, files: Record<string, string>): string {
    for (const [file, text] of Object.entries(files)) this.write(`${name}/${file}`, text);
    return this.path(name);
  }

  read(name: string): string {
    return readFileSync(this.path(name), 'utf8');
  }

  list(name = '.'): string[] {
    return readdirSync(this.path(name)).toSorted();
  }

  /** Runs a Bash script here; `quorate` is the built command. */
  sh(script: string): { status: number | null; out: string; err: string } {
    const run = spawnSync('bash', ['-c', `quorate() { "$NODE" ${OPTIMIZE_LESS.join(' ')} "$CLI" "$@"; }\n${script}`], {
      cwd: this.root,
      env: { ...process.env, FORCE_COLOR: undefined, NODE: process.execPath, CLI },
      encoding: 'utf8',
      maxBuffer: 2 ** 28,
    });
    return { status: run.status, out: run.stdout, err: run.stderr };
  }
}

/** Gives a test its own folder. */
export const withFolder = {
  // oxlint-disable-next-line no-empty-pattern -- The test runner reads the dependencies of a fixture from this pattern.
  folder: async ({}, use: (folder: Folder) => Promise<void>): Promise<void> => {
    const folder = new Folder();
    await use(folder);
    rmSync(folder.root, { recursive: true, force: true });
  },
};
