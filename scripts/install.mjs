import { accessSync, constants, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { project, runNpm } from './run.mjs';

/** Runs `npm ci` unless node_modules holds exactly what the lockfile asks for. True if all is in place. */
export async function installDependencies() {
  const problem = findSetupProblem();
  if (problem !== undefined) {
    console.error(problem);
    return false;
  }
  if (hasDependencies()) return true;
  console.log('Installing dependencies (npm ci) ...');
  // With NODE_ENV=production, npm would leave out the build tools.
  const { code, output } = await runNpm(['ci', '--include=dev', '--no-audit', '--no-fund'], { quiet: true });
  if (code !== 0) console.error(`${output}npm ci failed: see above.`);
  return code === 0;
}

/** Why the tools cannot run here. They would report it only as a stack trace. */
function findSetupProblem() {
  const oldest = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8')).engines.node.replace('>=', '');
  if (process.versions.node.localeCompare(oldest, 'en', { numeric: true }) < 0)
    return `Quorate needs Node.js ${oldest} or newer, but this is ${process.versions.node}.`;
  const locked = ['node_modules', 'dist'].map((name) => join(project, name)).find(isReadOnly);
  return (
    locked &&
    `${locked} is not writable. If another user such as root created it, delete it as that user, and try again.`
  );
}

function isReadOnly(folder) {
  try {
    accessSync(folder, constants.W_OK);
    return false;
  } catch (error) {
    return error.code !== 'ENOENT';
  }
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
