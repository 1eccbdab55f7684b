import { spawnSync } from './hostShell.ts';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { textOf } from '../../src/bundle/files/configFragment.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { stepsIn } from './runbookText.ts';

/** Exit status and everything that a piece of shell has printed. */
export interface ShellResult {
  readonly status: number | null;
  readonly output: string;
}

/** A temporary folder in which parts of a generated runbook run as one host. It is removed when the test ends. */
export interface ScratchHost {
  readonly root: string;
  /** Writes an executable file below the root. */
  put(path: string, text: string): void;
  /** The generated text of a script in `runbook/`. */
  script(file: string): string;
  /** The steps of a script whose titles match, in their order. */
  steps(file: string, title: RegExp): string;
  /** The same with /etc, /var/lib and /srv moved below the root, also in the files that the steps install. */
  movedSteps(file: string, title: RegExp): string;
  /** Replaces a path in `lib.sh`. */
  redirect(path: string, replacement: string): void;
  /** Runs shell after the generated `lib.sh`, with the root as working directory. */
  run(shell: string): ShellResult;
}

let last = { key: '', files: [] };

/** The tests of a file mostly use one design. */
function configsOf(design: Design) {
  const key = JSON.stringify(design);
  if (last.key !== key) last = { key, files: generator.configs(engine.analyze(design)) };
  return last.files;
}

/** `mocks` is shell that defines functions in place of the host's programs. */
export function scratchHost(design: Design, hostName: string, mocks: string): ScratchHost {
  const root = mkdtempSync(join(tmpdir(), 'quorate-host-'));
  onTestFinished(() => {
    rmSync(root, { recursive: true });
  });
  const files = configsOf(design);
  const put = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o755 });
  };
  const script = (file: string): string => {
    const found = files.find(({ path }) => path === `runbook/${file}`);
    if (!found) throw new Error(`The runbook has no ${file}.`);
    return found.lines.map(({ text }) => `${text}\n`).join('');
  };
  put('runbook/lib.sh', script('lib.sh'));
  const steps = (file: string, title: RegExp): string => {
    const chosen = stepsIn(script(file)).filter((step) => title.test(step.title));
    if (chosen.length === 0) throw new Error(`${file} has no step ${String(title)}.`);
    return `${chosen.map(({ code }) => code).join('\n')}\n[ "$PROBLEMS" -eq 0 ]`;
  };
  const moved = (text: string): string => text.replaceAll(/\/(etc|var\/lib|srv)\//g, `${root}$&`);
  return {
    root,
    put,
    script,
    steps,
    movedSteps: (file, title) => {
      const code = steps(file, title);
      for (const { path, lines } of files)
        if (code.includes(path.replace(`hosts/${hostName}/`, 'put_file /'))) put(moved(path), moved(textOf(lines)));
      return moved(code);
    },
    redirect: (path, replacement) => put('runbook/lib.sh', script('lib.sh').replaceAll(path, replacement)),
    run: (shell) => {
      const all = `exec 2>&1\nset -euo pipefail\n. runbook/lib.sh\nHOST=${hostName} STATE=$PWD/state DESIGN=design\n${mocks}\n${shell}`;
      const { status, stdout } = spawnSync('bash', ['-c', all], { cwd: root, encoding: 'utf8', timeout: 300_000 });
      return { status, output: stdout };
    },
  };
}
