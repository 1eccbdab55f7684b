import { existsSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';
import { noteSkip } from '../support/skips.ts';

/** These create namespaces or devices, or change the user. */
const NEED_ROOT = new Set(['unshare', 'nsenter', 'losetup', 'setpriv']);

/**
 * Whether a test can run these tools here. If not, it records why. With CI=true nothing may be skipped, so the answer is yes
 * and the test fails.
 */
export function hasTools(...names: readonly string[]): boolean {
  const folders = ENVIRONMENT['PATH']!.split(delimiter);
  const missing = names.filter((name) => !folders.some((folder) => existsSync(resolve(folder, name))));
  const lacksRoot = process.getuid?.() !== 0 && names.some((name) => NEED_ROOT.has(name));
  if (missing.length === 0 && !lacksRoot) return true;
  for (const name of missing) noteSkip(`Some integration tests need ${name}.`);
  if (lacksRoot) noteSkip('Integration tests that create namespaces or devices need root.');
  return process.env['CI'] === 'true';
}

/** The PATH of an ordinary user lacks the administration tools. */
export const ENVIRONMENT: NodeJS.ProcessEnv = {
  ...process.env,
  PATH: `/usr/sbin:/sbin:${process.env['PATH'] ?? '/usr/bin:/bin'}`,
  LC_ALL: 'C.UTF-8',
};
