import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { progress, run } from '../support/system.ts';
import script from './image.sh?raw';

/** A root filesystem as a raw disk image, and the files with which QEMU boots it. */
export interface Image {
  readonly disk: string;
  readonly kernel: string;
  readonly initrd: string;
}

/**
 * Returns the image of a Debian release with the given sets of packages, and builds what is not cached. The image after
 * each set is cached too, so designs share the work for the sets that they have in common.
 */
export async function ensureImage(
  folder: string,
  suite: string,
  layers: readonly (readonly string[])[],
  signal: AbortSignal,
): Promise<Image> {
  await mkdir(folder, { recursive: true });
  const pathOf = (depth: number): string => {
    const key = createHash('sha256').update(JSON.stringify([script, layers.slice(0, depth)]));
    return join(folder, `${suite}-${key.digest('hex').slice(0, 12)}.img`);
  };
  for (let depth = 0; depth <= layers.length; depth += 1) {
    const [path, packages] = [pathOf(depth), layers[depth - 1]];
    if (existsSync(path)) continue;
    progress(`Building an image: ${packages ? packages.join(' ') : `Debian ${suite}`}`);
    const draft = `${path}.${process.pid}`;
    try {
      if (packages) await run(['cp', '--reflink=auto', '--sparse=always', pathOf(depth - 1), draft]);
      const args = packages ? ['add', draft, ...packages] : ['base', draft, suite];
      const namespaces = ['unshare', '--mount', '--uts', '--pid', '--kill-child', '--mount-proc'];
      await run([...namespaces, 'bash', '-c', script, 'image.sh', ...args], { log: `${path}.log`, signal });
      for (const suffix of packages ? [''] : ['.kernel', '.initrd', '']) await rename(draft + suffix, path + suffix);
    } finally {
      await Promise.all([draft, `${draft}.root`].map((left) => rm(left, { recursive: true, force: true })));
    }
  }
  return { disk: pathOf(layers.length), kernel: `${pathOf(0)}.kernel`, initrd: `${pathOf(0)}.initrd` };
}
