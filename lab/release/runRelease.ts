import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { bundleDesign } from '../../src/api/bundleDesign.ts';
import { VERSION } from '../../src/core/model/version.ts';
import { savedManifest } from '../checkpoint.ts';
import { labDesign } from '../plan/labDesign.ts';
import { RESULTS_FILE, type StageResult } from '../report.ts';
import { EXIT } from '../runLab.ts';
import { readOptions, type Options } from '../support/options.ts';
import { LabError, progress, run } from '../support/system.ts';
import { RELEASE_OS, RELEASE_RUNS } from './releaseRuns.ts';
import { releaseRowOf, printRow, withRow } from './resultTable.ts';

/** Runs the named templates, or those without a row, one after the other. Stops at the first that fails. Returns the exit code. */
export async function runRelease(names: readonly string[]): Promise<number> {
  const known = Object.keys(RELEASE_RUNS);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new LabError(`--release takes ${known.join(', ')}. "${unknown}" is none of them.`);
  // This program is in a folder of the checkout.
  const git = async (...args: string[]): Promise<string> =>
    (await run(['git', '-C', join(process.argv[1] ?? '', '..'), ...args])).trim();
  if ((await git('status', '--porcelain', '--', ':/src', ':/lab')) !== '')
    throw new LabError('Commit the changes in src and lab first, because each row vouches for a release.');
  const page = join(await git('rev-parse', '--show-toplevel'), 'docs/reference/lab.md');
  const recorded = await readFile(page, 'utf8');
  for (const template of names.length > 0 ? names : known.filter((name) => !releaseRowOf(recorded, name))) {
    const args = [template, '--os', RELEASE_OS, '--name', `release-${template}`, ...(RELEASE_RUNS[template] ?? [])];
    const options = readOptions(args, process.env) as Options;
    progress(`npm run lab -- ${args.join(' ')}`);
    const code = await runAgain([...args, ...((await canResume(options)) ? ['--resume'] : [])]);
    if (code !== EXIT.passed) return code;
    const results = JSON.parse(await readFile(join(options.runFolder, RESULTS_FILE), 'utf8')) as StageResult[];
    await writeFile(page, withRow(await readFile(page, 'utf8'), template, printRow(template, results, VERSION)));
  }
  console.log(`The results are in ${page}.`);
  return EXIT.passed;
}

/** A row stands for one bundle on fresh guests, so the checkpoint of another bundle is not used. */
async function canResume(options: Options): Promise<boolean> {
  const manifest = (await bundleDesign(labDesign(options))).find(({ path }) => path === 'MANIFEST.sha256');
  return manifest?.content === (await savedManifest(options.runFolder));
}

/** Runs this program with other arguments. */
async function runAgain(args: readonly string[]): Promise<number> {
  const lab = spawn(process.execPath, [process.argv[1] ?? '', ...args], { stdio: 'inherit' });
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  const forward = (signal: NodeJS.Signals): boolean => lab.kill(signal);
  for (const signal of signals) process.on(signal, forward);
  const [code] = (await once(lab, 'exit')) as [number | null];
  for (const signal of signals) process.off(signal, forward);
  return code ?? EXIT.failed;
}
