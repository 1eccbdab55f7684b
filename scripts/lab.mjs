// npm run lab -- TEMPLATE|FILE: deploys a design on virtual machines and injects faults. See docs/reference/lab.md.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { bundleForNode } from './build.mjs';
import { installDependencies } from './install.mjs';
import { project } from './run.mjs';

if (await installDependencies()) {
  // Each run has its own copy, because several can be active at once.
  const outDir = join(project, 'lab/.cache', String(process.pid));
  const program = await bundleForNode('lab/main.ts', outDir);
  // npm changes to the project's folder, but FILE is relative to where the user is.
  const cwd = process.env['INIT_CWD'] ?? process.cwd();
  const lab = spawn(process.execPath, [program, ...process.argv.slice(2)], { cwd, stdio: 'inherit' });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => lab.kill(signal));
  const [code] = await once(lab, 'exit');
  await rm(outDir, { recursive: true });
  process.exitCode = code ?? 1;
} else process.exitCode = 2;
