import type { ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Export, Filer } from '../../src/kinds/nas/index.ts';
import { ensureImage, type Image } from '../hosts/images.ts';
import type { LabPlan } from '../plan/planLab.ts';
import { run, startDaemon } from '../support/system.ts';
import { storageFolder } from './storageFolder.ts';

const ROOT = '/run/filer-root';

/**
 * The system that the filers run, if the design has any. The NFS-Ganesha of this machine may be older than 6.2, and would then
 * return wrong data to Debian 13 guests (see the rule nas/ganesha-read-plus).
 */
export async function ensureFilerImage(plan: LabPlan, folder: string, signal: AbortSignal): Promise<Image | undefined> {
  if (plan.analysis.index.all(Filer).length === 0) return undefined;
  return ensureImage(folder, 'trixie', [['nfs-ganesha', 'nfs-ganesha-vfs']], signal);
}

/** Prepares the exports of each filer for the NFS-Ganesha of the given system. Returns a function that starts the servers. */
export async function prepareFilers(
  { analysis: { index } }: LabPlan,
  system: Image,
  runFolder: string,
): Promise<() => readonly ChildProcess[]> {
  const starts: (() => ChildProcess)[] = [];
  await mkdir(ROOT);
  await run(['mount', '-o', 'loop,ro', system.disk, ROOT]);
  for (const path of ['/dev', '/proc']) await run(['mount', '--bind', path, ROOT + path]);
  // NFS-Ganesha tests its support for locks on a file in /tmp.
  for (const path of ['/run', '/tmp']) await run(['mount', '-t', 'tmpfs', 'filer', ROOT + path]);
  for (const [at, filer] of index.all(Filer).entries()) {
    // In an image, files keep their NFS handles when a checkpoint is restored.
    const [image, folder] = [join(storageFolder(runFolder), `filer-${at}.img`), `/run/filer-${at}`];
    if (!existsSync(image)) await run(['mke2fs', '-q', '-t', 'ext4', image, '2G']);
    await mkdir(ROOT + folder);
    await run(['mount', '-o', 'loop,nobarrier', image, ROOT + folder]);
    const exports = index.by(Export, 'filerId', filer.id).map((exported, number) => ({
      ...exported,
      exportId: number + 1,
      directory: join(folder, `export-${number}`),
    }));
    for (const directory of [join(folder, 'state'), ...exports.map((each) => each.directory)]) {
      await mkdir(ROOT + directory, { recursive: true });
      // With root_squash, the hosts write as other users.
      await chmod(ROOT + directory, 0o1777);
    }
    const config = [
      // Containers lack the capability for PR_SET_IO_FLUSHER. The filer does not need it, because its clients are guests.
      `NFS_CORE_PARAM { Protocols = 4; Bind_addr = ${filer.ip}; Enable_NLM = false; Enable_RQUOTA = false; Enable_UDP = false; allow_set_io_flusher_fail = true; }`,
      `NFSv4 { Lease_Lifetime = ${filer.leaseSeconds ?? 90}; Grace_Period = ${filer.graceSeconds ?? 90}; RecoveryRoot = "${join(folder, 'state')}"; Only_Numeric_Owners = true; }`,
      ...exports.map(
        ({ exportId, directory, path, rootSquash }) =>
          `EXPORT { Export_Id = ${exportId}; Filesystem_Id = ${exportId}.1; Path = "${directory}"; Pseudo = ${JSON.stringify(path)}; Access_Type = RW; Squash = ${rootSquash}; SecType = sys; FSAL { Name = VFS; } }`,
      ),
    ];
    await writeFile(join(ROOT, folder, 'ganesha.conf'), `${config.join('\n')}\n`);
    const files = ['-f', join(folder, 'ganesha.conf'), '-p', `/run/ganesha-${at}.pid`];
    const command = ['chroot', ROOT, 'ganesha.nfsd', '-F', '-L', 'STDERR', ...files];
    starts.push(() => startDaemon(command, join(runFolder, `ganesha-${at}.log`)));
  }
  return () => starts.map((start) => start());
}
