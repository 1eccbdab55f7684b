import { existsSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { spawnSync } from './hostShell.ts';
import { withFolder, writeTextsTo } from './writeBundle.ts';

/** The only real programs that a script finds. */
const TOOLS =
  'awk basename bash cat cmp cut dirname echo env find grep head mkdir paste sed seq sha256sum sort tail timeout tr uniq wc xargs';

export interface Stubbed {
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Shell code in place of a program, by its name or absolute path. Each call is recorded. */
  readonly stubs?: Readonly<Record<string, string>>;
  /** The text of other files, by path. Devices are plain files. */
  readonly files?: Readonly<Record<string, string>>;
}

export interface StubbedResult {
  readonly status: number | null;
  readonly output: string;
  /** The calls of the stubs, in order. */
  readonly calls: readonly string[];
}

/** Runs a whole script by its shebang, in a temporary folder that takes the place of the host's directories and devices. */
export function stubbedRun(
  path: string,
  text: string,
  { args = [], env, stubs = {}, files = {} }: Stubbed,
): StubbedResult {
  return withFolder((root) => {
    const moved = (code: string): string =>
      code
        .replaceAll(/(?<![\w./}-])\/(?:etc|var|srv|data|sys|run|usr\/lib|dev(?!\/null))\//g, `${root}$&`)
        .replaceAll(/(?<=\[ (?:! )?)-b /g, '-e ');
    const stub = (name: string, code: string) => ({
      path: name.startsWith('/') ? name : `bin/${name}`,
      text: `#!/bin/bash\necho "\${0##*/} $*" >>${root}/calls\n${code}\n`,
    });
    const all = [
      { path, text: moved(text) },
      // The runbook finds a file of the bundle by its path on the host.
      ...Object.entries(files).map(([name, content]) => ({
        path: name.replace(/(?<=^hosts\/[^/]+)\/.*/, moved),
        text: moved(content),
      })),
      ...Object.entries(stubs).map(([name, code]) => stub(name, code)),
      { path: 'calls', text: '' },
    ];
    mkdirSync(join(root, 'bin'));
    writeTextsTo(
      root,
      all.map((file) => ({ ...file, executable: true })),
    );
    for (const tool of TOOLS.split(' ').filter((name) => !(name in stubs))) {
      const real = process.env.PATH.split(':')
        .map((folder) => join(folder, tool))
        .find(existsSync);
      if (real) symlinkSync(real, join(root, 'bin', tool));
    }
    const { status, stdout, stderr } = spawnSync(join(root, path), args, {
      cwd: root,
      env: { ...env, PATH: join(root, 'bin') },
      encoding: 'utf8',
      timeout: 300_000,
    });
    const calls = readFileSync(join(root, 'calls'), 'utf8').replaceAll(root, '').split('\n').slice(0, -1);
    return { status, output: `${stdout}${stderr}`.replaceAll(root, ''), calls };
  });
}
