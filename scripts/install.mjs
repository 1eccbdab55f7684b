import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { project, runNpm } from './run.mjs';

/** Runs `npm ci` unless node_modules holds exactly what the lockfile asks for. True if all is in place. */
export async function installDependencies() {
  if (hasDependencies()) return true;
  console.log('Installing dependencies (npm ci) ...');
  const { code, output } = await runNpm(['ci', '--no-audit', '--no-fund'], { quiet: true });
  if (code !== 0) console.error(`${output}npm ci failed: see above.`);
  return code === 0;
}

function hasDependencies() {
  const installed = join(project, 'node_modules/.package-lock.json');
  if (!existsSync(installed)) return false;
  const wanted = JSON.parse(readFileSync(join(project, 'package-lock.json'), 'utf8')).packages;
  const present = JSON.parse(readFileSync(installed, 'utf8')).packages;
  // Packages for other platforms are in the lockfile only.
  return Object.entries(wanted).every(
    ([path, { version, optional }]) => path === '' || (present[path] ? present[path].version === version : optional),
  );
}
