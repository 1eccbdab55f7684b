import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { DesignIndex } from '../../src/core/model/designIndex.ts';
import { quoteShell } from '../../src/formats/shell.ts';
import { Disk } from '../../src/kinds/common/index.ts';
import { logicalVolumeAt } from '../plan/planLab.ts';
import { run, waitFor } from '../support/system.ts';
import type { Guest } from './guest.ts';
import { diskFile } from './qemuCommand.ts';

/** Room for the LVM metadata of a physical volume. */
const LVM_BYTES = 8 * 1024 ** 2;

/** Creates the SSH key and client configuration of a run. */
export async function createSshConfig(runFolder: string, guests: readonly Guest[]): Promise<void> {
  const key = join(runFolder, 'ssh_key');
  if (!existsSync(key)) await run(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', key]);
  await writeFile(
    join(runFolder, 'ssh_config'),
    `User root
IdentityFile ${key}
BatchMode yes
LogLevel ERROR
# Only the guests are reachable from the lab's network namespace.
StrictHostKeyChecking no
UserKnownHostsFile /dev/null
# These need the least time under emulation.
KexAlgorithms curve25519-sha256
HostKeyAlgorithms ssh-ed25519
ConnectTimeout 20
ServerAliveInterval 60
ControlMaster auto
ControlPath /run/ssh-%h
ControlPersist yes
${guests.map(({ name, plan }) => `Host ${name}\n  HostName ${plan.sshAddress}\n`).join('')}`,
  );
}

/** Creates the empty data disks of a guest, and its system disk as an overlay on the image. */
export async function createDisks({ plan, image, folder }: Guest): Promise<void> {
  await run(['qemu-img', 'create', '-f', 'qcow2', '-F', 'raw', '-b', image.disk, diskFile(folder, 0)]);
  for (const [at, disk] of plan.disks.entries()) {
    const bytes = disk?.size ? disk.size + (logicalVolumeAt(disk.device) ? LVM_BYTES : 0) : 512;
    await run(['qemu-img', 'create', '-f', 'qcow2', diskFile(folder, at + 1), String(bytes)]);
  }
}

/** Creates the logical volumes that the bundle lists as prerequisites. One that a change will grow leaves room for that. */
export async function createLogicalVolumes(guest: Guest, index: DesignIndex): Promise<void> {
  const groups = new Set<string>();
  for (const [at, disk] of guest.plan.disks.entries()) {
    const volume = disk && logicalVolumeAt(disk.device);
    if (!volume) continue;
    const [group, device] = [quoteShell(volume.group), `/dev/disk/by-id/virtio-disk${at + 1}`];
    const { size = 0 } = index.find(Disk, disk.id) ?? disk;
    const extent = size < (disk.size ?? 0) ? `-L ${size}b` : '-l 100%PVS';
    await guest.run(
      `udevadm wait ${device} && ${groups.has(group) ? 'vgextend' : 'vgcreate'} ${group} ${device} && lvcreate -n ${quoteShell(volume.name)} ${extent} ${group} ${device}`,
    );
    groups.add(group);
  }
}

/** The clock of a resumed guest stood still since the checkpoint, and chrony would take hours to slew it. */
export async function stepClock(guest: Guest): Promise<void> {
  // Before 10-packages.sh, chrony does not run. It steps the clock when it starts.
  if (!(await guest.attempt('chronyc makestep 1 100', { seconds: 60 })).ok) return;
  const isOnTime = async (): Promise<boolean> => Date.now() / 1000 - Number(await guest.run('date +%s')) < 3;
  await waitFor(`the clock of ${guest.name}`, 300, isOnTime);
}
