import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { progress, run } from '../support/system.ts';
import addFiles from './addFiles.sh?raw';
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
    await build(path, packages && pathOf(depth - 1), signal, (draft) =>
      packages ? [script, 'image.sh', 'add', draft, ...packages] : [script, 'image.sh', 'base', draft, suite],
    );
  }
  return { disk: pathOf(layers.length), kernel: `${pathOf(0)}.kernel`, initrd: `${pathOf(0)}.initrd` };
}

/** The image with kernel modules and packages that the user supplies. It is cached by their content. */
export async function withFiles(image: Image, files: readonly string[], signal: AbortSignal): Promise<Image> {
  if (files.length === 0) return image;
  const key = files.reduce((hash, file) => hash.update(readFileSync(file)), createHash('sha256').update(addFiles));
  const disk = image.disk.replace(/\.img$/, `-${key.digest('hex').slice(0, 12)}.img`);
  if (!existsSync(disk)) {
    progress(`Building an image: ${files.map((file) => basename(file)).join(' ')}`);
    await build(disk, image.disk, signal, (draft) => [addFiles, 'addFiles.sh', draft, ...files]);
  }
  return { ...image, disk };
}

/** Runs a Bash script on a draft, which is a copy of `from` if that is given. */
async function build(
  path: string,
  from: string | undefined,
  signal: AbortSignal,
  scriptFor: (draft: string) => readonly string[],
): Promise<void> {
  const draft = `${path}.${process.pid}`;
  try {
    if (from) await run(['cp', '--reflink=auto', '--sparse=always', from, draft]);
    const namespaces = ['unshare', '--mount', '--uts', '--pid', '--kill-child', '--mount-proc'];
    await run([...namespaces, 'bash', '-c', ...scriptFor(draft)], { log: `${path}.log`, signal });
    for (const suffix of from ? [''] : ['.kernel', '.initrd', '']) await rename(draft + suffix, path + suffix);
  } finally {
    await Promise.all([draft, `${draft}.root`].map((left) => rm(left, { recursive: true, force: true })));
  }
}
