import { existsSync } from 'node:fs';
import { chmod, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Export, Filer } from '../../src/kinds/nas/index.ts';
import type { LabPlan } from '../plan/planLab.ts';
import { run, startDaemon } from '../support/system.ts';
import { storageFolder } from './storageFolder.ts';

/** Serves the exports of each filer with NFS-Ganesha. */
export async function startFilers({ analysis: { index } }: LabPlan, runFolder: string): Promise<void> {
  for (const [at, filer] of index.all(Filer).entries()) {
    // In an image, files keep their NFS handles when a checkpoint is restored.
    const [image, folder] = [join(storageFolder(runFolder), `filer-${at}.img`), `/run/filer-${at}`];
    if (!existsSync(image)) await run(['mke2fs', '-q', '-t', 'ext4', image, '2G']);
    await mkdir(folder);
    await run(['mount', '-o', 'loop,nobarrier', image, folder]);
    const exports = index.by(Export, 'filerId', filer.id).map((exported, number) => ({
      ...exported,
      exportId: number + 1,
      directory: join(folder, `export-${number}`),
    }));
    for (const directory of [join(folder, 'state'), ...exports.map((each) => each.directory)]) {
      await mkdir(directory, { recursive: true });
      // With root_squash, the hosts write as other users.
      await chmod(directory, 0o1777);
    }
    const config = [
      `NFS_CORE_PARAM { Protocols = 4; Bind_addr = ${filer.ip}; Enable_NLM = false; Enable_RQUOTA = false; Enable_UDP = false; }`,
      `NFSv4 { Lease_Lifetime = ${filer.leaseSeconds ?? 90}; Grace_Period = ${filer.graceSeconds ?? 90}; RecoveryRoot = "${join(folder, 'state')}"; Only_Numeric_Owners = true; }`,
      ...exports.map(
        ({ exportId, directory, path, rootSquash }) =>
          `EXPORT { Export_Id = ${exportId}; Filesystem_Id = ${exportId}.1; Path = "${directory}"; Pseudo = ${JSON.stringify(path)}; Access_Type = RW; Squash = ${rootSquash}; SecType = sys; FSAL { Name = VFS; } }`,
      ),
    ];
    await writeFile(join(folder, 'ganesha.conf'), `${config.join('\n')}\n`);
    const files = ['-f', join(folder, 'ganesha.conf'), '-p', `/run/ganesha-${at}.pid`];
    startDaemon(['ganesha.nfsd', '-F', '-L', 'STDERR', ...files], join(runFolder, `ganesha-${at}.log`));
  }
}
