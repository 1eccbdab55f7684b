import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { progress, run } from '../support/system.ts';
import type { Image } from './images.ts';
import script from './packageFiles.sh?raw';

/**
 * Returns a tar archive with the files of packages that are installed in an image. Guests cannot reach a mirror, so the first call
 * must be made outside the lab's network namespace.
 */
export async function ensurePackageFiles({ disk }: Image, packages: readonly string[]): Promise<string> {
  const key = createHash('sha256').update(JSON.stringify([script, packages]));
  const archive = `${disk}.${key.digest('hex').slice(0, 12)}.tar`;
  if (existsSync(archive)) return archive;
  progress(`Downloading packages: ${packages.join(' ')}`);
  await run(['unshare', '--mount', 'bash', '-c', script, 'packageFiles.sh', disk, archive, ...packages]);
  return archive;
}
