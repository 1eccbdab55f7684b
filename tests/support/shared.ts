import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { WITHOUT_SHARED } from '../../scripts/testReport.mjs';
import { noteSkip } from './skips.ts';

const project = fileURLToPath(new URL('../..', import.meta.url));
const root = resolve(project, process.env['QUORATE_SHARED'] ?? '../shared');

/** Absolute path of a file among the material that several projects share: the Kolab documentation's graphs, checkers, corpora. */
export function sharedPath(...parts: readonly string[]): string {
  return join(root, ...parts);
}

/**
 * The title of a suite that reads these files, and whether to skip it. If one is missing, the title says so, and that excuses
 * the skip of this suite alone, even with CI=true.
 */
export function sharedSuite(
  title: string,
  paths: readonly string[],
): { readonly title: string; readonly isSkipped: boolean } {
  const missing = paths.map((path) => sharedPath(path)).find((path) => !existsSync(path));
  if (missing === undefined) return { title, isSkipped: false };
  const absent = existsSync(root) ? missing : root;
  noteSkip(`Tests on outside corpora need ${absent}. QUORATE_SHARED names another folder.`);
  return { title: `${title} ${WITHOUT_SHARED}`, isSkipped: true };
}
