import { execFileSync, execSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/** The release that the benchmark compares with. */
export const RELEASE = { version: '0.5.0', commit: '987a0380' } as const;

/**
 * Builds the app and the command of the release from the git history, with the dependencies that it had, and returns its `dist` folder. Later runs
 * reuse the build.
 */
export function buildRelease(): string {
  const kept = resolve('node_modules/.cache/quorate', `release-${RELEASE.commit}`);
  if (existsSync(join(kept, 'package.json'))) return join(kept, 'dist');
  console.log(`Building ${RELEASE.version} ...`);
  using folder = mkdtempDisposableSync(join(tmpdir(), 'quorate-release-'));
  const cwd = folder.path;
  execFileSync('git', ['archive', '-o', join(cwd, 'release.tar'), RELEASE.commit]);
  execFileSync('tar', ['xf', 'release.tar'], { cwd });
  execSync('npm ci --ignore-scripts --include=dev --no-audit --no-fund', { cwd, stdio: 'pipe' });
  const env = { ...process.env, NODE_ENV: 'production' };
  for (const config of ['vite.config.ts', 'vite.cli.config.ts']) {
    const args = ['node_modules/vite/bin/vite.js', 'build', '--config', config, '--logLevel', 'warn'];
    execFileSync(process.execPath, args, { cwd, env, stdio: 'pipe' });
  }
  // The manifest comes last, because it marks the build as complete.
  for (const name of ['dist', 'package.json']) cpSync(join(cwd, name), join(kept, name), { recursive: true });
  return join(kept, 'dist');
}
