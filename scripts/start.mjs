// npm start: installs what is missing, builds if a source file has changed, and runs `quorate serve` with the same arguments.
import { buildIfOutdated } from './build.mjs';
import { installDependencies } from './install.mjs';

if ((await installDependencies()) && (await buildIfOutdated())) {
  process.argv.splice(2, 0, 'serve');
  await import(new URL('../dist/cli/quorate.js', import.meta.url).href);
} else process.exitCode = 1;
