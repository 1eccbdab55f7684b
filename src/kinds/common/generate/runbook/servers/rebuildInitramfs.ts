import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { TargetOs } from '#core/model/design.ts';
import { systemFamily, type SystemFamily } from '../../../model/system/targetSystems.ts';

/** The initramfs of the running kernel, and the command that rebuilds all images (update-initramfs(8), dracut(8)). */
const IMAGES: Readonly<Record<SystemFamily, { readonly path: string; readonly rebuild: string }>> = {
  debian: { path: '/boot/initrd.img-$(uname -r)', rebuild: 'update-initramfs -u -k all' },
  'red-hat': { path: '/boot/initramfs-$(uname -r).img', rebuild: 'dracut --force --regenerate-all' },
  suse: { path: '/boot/initrd-$(uname -r)', rebuild: 'dracut --force --regenerate-all' },
};

/** The part of a step that rebuilds the initramfs, unless it is newer than the files of which it contains copies. */
export function rebuildInitramfs(
  files: readonly string[],
  targetOs: TargetOs,
): Pick<RunbookStep, 'phase' | 'stage' | 'done' | 'run'> {
  const { path, rebuild } = IMAGES[systemFamily(targetOs)];
  // The test also succeeds if only the image exists.
  const isCurrent = files.map((file) => `[ "${path}" -nt ${file} ]`).join(' &&\n  ');
  return { phase: 'storage', stage: 'initramfs', done: isCurrent, run: rebuild };
}
