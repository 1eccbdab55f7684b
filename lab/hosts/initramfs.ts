import { mkdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { logicalVolumeAt, type GuestPlan, type Interface } from '../plan/planLab.ts';
import { GATEWAY } from '../plan/whyUnsupported.ts';
import { run } from '../support/system.ts';
import type { Guest } from './guest.ts';
import recordServer from './records.pl?raw';

export const RECORD_PORT = 7979;

/** Units and generators that no bundle uses. Masking them halves the time of a boot under emulation. */
const MASKED = [
  ...`pcsd pcsd-ruby logd openhpid openipmi rsync cron exim4 networking ifupdown-pre e2scrub_reap systemd-logind systemd-binfmt
    systemd-pstore systemd-update-utmp systemd-update-utmp-runlevel modprobe@drm modprobe@efi_pstore modprobe@loop`
    .split(/\s+/)
    .map((name) => `system/${name}.service`),
  ...['timers.target', 'getty.target', 'dev-hugepages.mount', 'sys-kernel-tracing.mount'].map(
    (unit) => `system/${unit}`,
  ),
  ...'cryptsetup debug getty gpt-auto hibernate-resume integritysetup rc-local run ssh system-update tpm2 veritysetup'
    .split(' ')
    .map((name) => `system-generators/systemd-${name}-generator`),
];

/** Writes the initramfs of a guest. At the first boot, it installs the lab's files. */
export async function createInitramfs({ plan, image, folder }: Guest, sshKey: string): Promise<void> {
  const work = join(folder, 'initramfs');
  for (const [path, content] of Object.entries(labFiles(plan, await readFile(sshKey, 'utf8')))) {
    await mkdir(dirname(join(work, 'files', path)), { recursive: true });
    await writeFile(join(work, 'files', path), content);
  }
  await mkdir(join(work, 'files/etc/systemd/system-generators'));
  for (const path of MASKED) await symlink('/dev/null', join(work, 'files/etc/systemd', path));
  await writeFile(join(work, 'init'), INIT, { mode: 0o755 });
  // The kernel unpacks concatenated archives one after the other.
  const append = 'chmod -R go=u,go-w . && { cat "$1" && find . | cpio --quiet -o -H newc; } >../initrd';
  await run(['sh', '-c', append, 'sh', image.initrd], { cwd: work });
  await rm(work, { recursive: true });
}

const INIT = `#!/bin/busybox sh
busybox() { /bin/busybox "$@"; }
busybox mount -t devtmpfs dev /dev
while read -r module; do busybox insmod "/modules/$module"; done </modules/order
busybox mkdir /mnt
busybox mount -t ext4 /dev/vda /mnt
[ -e /mnt/usr/local/lib/lab-records.pl ] || busybox cp -a /files/. /mnt
busybox mount --move /dev /mnt/dev
exec /bin/busybox switch_root /mnt /sbin/init
`;

/** The configuration of a link for systemd-networkd. By default, it removes the addresses while the link has no carrier. */
function networkFile({ addresses, bridge }: Interface, at: number): string {
  const router = bridge.address.replace(/\/.*/, '');
  return [
    `[Match]\nName=eth${at}\n[Link]\nMTUBytes=${bridge.mtu}\n[Network]\nIPv6AcceptRA=no`,
    ...(router.includes(':') ? [] : ['LinkLocalAddressing=no']),
    ...addresses.map((address) => `Address=${address}`),
    ...(router === GATEWAY ? [`Gateway=${router}`] : []),
    ...bridge.routes.map((cidr) => `[Route]\nDestination=${cidr}\nGateway=${router}`),
    '',
  ].join('\n');
}

/** What the lab adds to the image, by path. */
function labFiles(plan: GuestPlan, sshKey: string): Readonly<Record<string, string>> {
  const links = plan.disks.flatMap((disk, at) =>
    disk && !logicalVolumeAt(disk.device) && !/^\/dev\/vd[b-z]$/.test(disk.device)
      ? [`KERNEL=="vd?", ATTR{serial}=="disk${at + 1}", SYMLINK+=${JSON.stringify(disk.device.replace('/dev/', ''))}\n`]
      : [],
  );
  return {
    'etc/hostname': `${plan.hostName}\n`,
    // As the Debian installer writes it.
    'etc/hosts': `127.0.0.1\tlocalhost\n127.0.1.1\t${plan.hostName}\n::1\tlocalhost ip6-localhost ip6-loopback\n`,
    'etc/machine-id': '',
    ...Object.fromEntries(
      plan.interfaces.map((link, at) => [`etc/systemd/network/eth${at}.network`, networkFile(link, at)]),
    ),
    'etc/systemd/system/network-online.target.d/lab.conf': '[Unit]\nWants=systemd-networkd-wait-online.service\n',
    'root/.ssh/authorized_keys': sshKey,
    // The second setting saves systemctl two reloads of all units per call.
    'etc/ssh/sshd_config.d/lab.conf': 'UsePAM no\nSetEnv SYSTEMCTL_SKIP_SYSV=1\n',
    'etc/chrony/sources.d/lab.sources': `server ${GATEWAY} iburst minpoll 2\n`,
    'etc/udev/rules.d/61-lab.rules': links.join(''),
    'etc/systemd/system/systemd-udev-trigger.service.d/lab.conf':
      '[Service]\nExecStart=\nExecStart=udevadm trigger --action=add --subsystem-match=block --subsystem-match=misc --subsystem-match=net\n',
    // Pacemaker allows 5 s for this query. The first one takes longer, because QEMU has to translate Python.
    'etc/systemd/system/pacemaker.service.d/lab.conf':
      '[Service]\nTimeoutStartSec=300\nExecStartPre=-sh -c "fence_ipmilan -o metadata >/dev/null"\n',
    'usr/local/lib/lab-records.pl': recordServer,
    'etc/systemd/system/lab-records.service': `[Service]\nExecStart=perl /usr/local/lib/lab-records.pl :: ${RECORD_PORT}\nRestart=always\n`,
    'etc/systemd/system/ssh.service.d/lab.conf': '[Unit]\nWants=lab-records.service systemd-networkd.service\n',
    'etc/systemd/system/lab-first-boot.target':
      '[Unit]\nRequires=basic.target\nWants=ssh.service dbus.service systemd-user-sessions.service\n',
  };
}
