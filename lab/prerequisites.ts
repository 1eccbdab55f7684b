import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Service } from '../src/kinds/common/index.ts';
import { Resource } from '../src/kinds/drbd/index.ts';
import { SanArray } from '../src/kinds/san/index.ts';
import type { Options } from './support/options.ts';
import type { LabPlan } from './plan/planLab.ts';

/** The programs that every run needs, with their Debian packages. */
const PROGRAMS: Readonly<Record<string, string>> = {
  'qemu-system-x86_64': 'qemu-system-x86',
  'qemu-img': 'qemu-utils',
  mmdebstrap: 'mmdebstrap',
  mke2fs: 'e2fsprogs',
  xz: 'xz-utils',
  ip: 'iproute2',
  unshare: 'util-linux',
  flock: 'util-linux',
  ssh: 'openssh-client',
  ipmi_sim: 'openipmi',
  chronyd: 'chrony',
  curl: 'curl',
  cpio: 'cpio',
};

/** The initiator of qemu-io, where Debian installs it. */
export const ISCSI_DRIVER = '/usr/lib/x86_64-linux-gnu/qemu/block-iscsi.so';

const DAEMON_NOTE =
  'Debian starts the daemon of tgt on this machine, and chrony replaces systemd-timesyncd. The lab runs its own daemons, so you can stop tgt: systemctl disable --now tgt';

/** What this machine lacks for a run, as sentences. */
export function missingPrerequisites(
  { analysis: { index }, writers }: LabPlan,
  { ansible, added, slowdown }: Options,
  path: string,
): string[] {
  if (process.platform !== 'linux' || process.arch !== 'x64') return ['The lab requires Linux on x86-64.'];
  const programs = {
    ...PROGRAMS,
    ...(index.all(SanArray).length > 0 ? { tgtd: 'tgt' } : {}),
    ...(index.all(Service).some(({ role }) => role === 'samba') ? { smbclient: 'smbclient' } : {}),
    ...(slowdown > 1 ? { faketime: 'faketime' } : {}),
    ...(ansible ? { 'ansible-playbook': 'ansible-core' } : {}),
  };
  const isInstalled = (program: string): boolean => path.split(':').some((folder) => existsSync(join(folder, program)));
  const packages = new Set(Object.entries(programs).flatMap(([program, name]) => (isInstalled(program) ? [] : [name])));
  if (writers.some(({ place }) => 'iqn' in place) && !existsSync(ISCSI_DRIVER)) packages.add('qemu-block-extra');
  return [
    ...(process.getuid?.() === 0 ? [] : ['The lab must run as root, because it creates namespaces and mounts images.']),
    ...index
      .all(Resource)
      .filter(({ generation }) => generation === '9' && added.length === 0)
      .map(({ name }) => `${name} uses DRBD 9, which Debian does not ship. Supply its modules or packages with --add.`),
    ...['/dev/net/tun', '/dev/loop-control']
      .filter((device) => !existsSync(device))
      .map((device) => `${device} is missing.`),
    ...(packages.size > 0
      ? [`Programs are missing. On Debian, run: apt-get install ${[...packages].join(' ')}`, DAEMON_NOTE]
      : []),
  ];
}
