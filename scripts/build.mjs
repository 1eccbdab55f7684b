import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { project, runTool } from './run.mjs';

// With another NODE_ENV, such as that of a test runner, Vite would bundle React's development build.
const PLAIN = { quiet: true, env: { NODE_ENV: 'production', NO_COLOR: '1', FORCE_COLOR: '0' } };

/**
 * Builds the app into dist, then the command into dist/cli and the API into dist/api. Tells what went wrong, if something did.
 * @returns {Promise<boolean>} whether both were built
 */
export async function build() {
  console.log('Building ...');
  for (const args of [['build'], ['build', '--config', 'vite.cli.config.ts']]) {
    const { code, output } = await runTool('vite', [...args, '--logLevel', 'warn'], PLAIN);
    if (code !== 0) {
      console.error(`${output}The build failed: see above.`);
      return false;
    }
  }
  return true;
}

/** Like `build`, unless both dist and its sources are as the last call left them. */
export async function buildIfOutdated() {
  const stamp = join(project, 'node_modules/.cache/quorate/built');
  const sources =
    listChanges('.', false) + ['src', 'public', 'scripts', 'docs'].map((name) => listChanges(name)).join('');
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === sources + listChanges('dist')) return true;
  if (!(await build())) return false;
  mkdirSync(dirname(stamp), { recursive: true });
  writeFileSync(stamp, sources + listChanges('dist'));
  return true;
}

/** One line for each file in a folder, except tests, with the time of its last change. */
function listChanges(folder, recursive = true) {
  if (!existsSync(join(project, folder))) return '';
  return readdirSync(join(project, folder), { recursive, withFileTypes: true })
    .filter((entry) => entry.isFile() && !/\.test\.tsx?$/.test(entry.name))
    .map((entry) => join(entry.parentPath, entry.name))
    .map((path) => `${path} ${statSync(path).mtimeMs}\n`)
    .join('');
}

/**
 * Bundles a TypeScript program named main.ts with the engine, as the command is bundled.
 * @param {string} entry
 * @param {string} outDir
 * @returns {Promise<string>} the path of the program
 */
export async function bundleForNode(entry, outDir) {
  // Imported here, because it is missing until the dependencies are installed.
  const vite = await import('vite');
  await vite.build({
    configFile: false,
    root: project,
    publicDir: false,
    logLevel: 'warn',
    ssr: { noExternal: true, external: ['@playwright/test', '@resvg/resvg-wasm', 'vite'], target: 'node' },
    build: { ssr: entry, outDir, emptyOutDir: true, minify: false, target: 'node26' },
  });
  return join(outDir, 'main.js');
}
