// npm run bench [-- PART ...]: measures the built app and CLI, and writes the results to docs/reference/performance.md.
// npm run bench -- --against FOLDER [WORD]: compares the edit latency with that of the build in FOLDER.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, bundleForNode } from './build.mjs';
import { installDependencies } from './install.mjs';
import { project } from './run.mjs';

if ((await installDependencies()) && (await build())) {
  const { main } = await import(
    pathToFileURL(await bundleForNode('bench/main.ts', join(project, 'bench/.cache'))).href
  );
  await main(process.argv.slice(2), join(project, 'docs/reference/performance.md'));
} else process.exitCode = 1;
