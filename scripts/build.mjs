import { join } from 'node:path';
import { project, runTool } from './run.mjs';

const PLAIN = { quiet: true, env: { NO_COLOR: '1', FORCE_COLOR: '0' } };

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
    build: { ssr: entry, outDir, emptyOutDir: true, minify: false, target: 'node20' },
  });
  return join(outDir, 'main.js');
}
