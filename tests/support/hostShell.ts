// Runs generated shell code, which is written for Linux hosts. On a system without their tools, the calling test is skipped.
import * as childProcess from 'node:child_process';
import { TestRunner } from 'vitest';
import { noteSkip } from './skips.ts';

const PROBE = '((BASH_VERSINFO[0] >= 4)) && sed --version && stat --version';
const hasHostShell = process.platform === 'linux' && childProcess.spawnSync('bash', ['-c', PROBE]).status === 0;

function orSkip<Run extends (...args: never[]) => unknown>(run: Run): Run {
  // SHLVL keeps Bash from reading ~/.bashrc; see vitest.config.ts.
  if (hasHostShell)
    return ((command, args, options) =>
      run(command, args, { ...options, env: { SHLVL: '1', ...(options?.env ?? process.env) } })) as Run;
  return ((...args) => {
    noteSkip('Tests of generated shell code need Linux, with Bash 4 and the GNU tools.');
    TestRunner.getCurrentTest()?.context.skip();
    return run(...args);
  }) as Run;
}

export const spawnSync = orSkip(childProcess.spawnSync);
export const execFileSync = orSkip(childProcess.execFileSync);
