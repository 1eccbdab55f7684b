import { mkdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { logicalVolumeAt, type GuestPlan } from '../plan/planLab.ts';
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

/** Writes the initramfs of a guest. It configures the network and, at the first boot, installs the lab's files. */
export async function createInitramfs({ plan, image, folder }: Guest, sshKey: string): Promise<void> {
  const work = join(folder, 'initramfs');
  for (const [path, content] of Object.entries(labFiles(plan, await readFile(sshKey, 'utf8')))) {
    await mkdir(dirname(join(work, 'files', path)), { recursive: true });
    await writeFile(join(work, 'files', path), content);
  }
  await mkdir(join(work, 'files/etc/systemd/system-generators'));
  for (const path of MASKED) await symlink('/dev/null', join(work, 'files/etc/systemd', path));
  await writeFile(join(work, 'init'), initScript(plan), { mode: 0o755 });
  // The kernel unpacks concatenated archives one after the other.
  const append = 'chmod -R go=u,go-w . && { cat "$1" && find . | cpio --quiet -o -H newc; } >../initrd';
  await run(['sh', '-c', append, 'sh', image.initrd], { cwd: work });
  await rm(work, { recursive: true });
}

function initScript({ interfaces }: GuestPlan): string {
  const network = interfaces.flatMap(({ addresses, bridge }, at) => [
    `busybox ip link set eth${at} mtu ${bridge.mtu} up`,
    ...addresses.map((address) => `busybox ip address add ${address} dev eth${at}`),
    ...bridge.routes.map((cidr) => `busybox ip route add ${cidr} via ${bridge.address.replace(/\/.*/, '')}`),
  ]);
  return `#!/bin/busybox sh
busybox() { /bin/busybox "$@"; }
busybox mount -t devtmpfs dev /dev
while read -r module; do busybox insmod "/modules/$module"; done </modules/order
${network.join('\n')}
busybox ip route add default via ${GATEWAY}
busybox mkdir /mnt
busybox mount -t ext4 /dev/vda /mnt
[ -e /mnt/usr/local/lib/lab-records.pl ] || busybox cp -a /files/. /mnt
busybox mount --move /dev /mnt/dev
exec /bin/busybox switch_root /mnt /sbin/init
`;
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
    'root/.ssh/authorized_keys': sshKey,
    // The second setting saves systemctl two reloads of all units per call.
    'etc/ssh/sshd_config.d/lab.conf': 'UsePAM no\nSetEnv SYSTEMCTL_SKIP_SYSV=1\n',
    'etc/chrony/sources.d/lab.sources': `server ${GATEWAY} iburst minpoll 2\n`,
    'etc/udev/rules.d/61-lab.rules': links.join(''),
    'etc/systemd/system/systemd-udev-trigger.service.d/lab.conf':
      '[Service]\nExecStart=\nExecStart=udevadm trigger --action=add --subsystem-match=block --subsystem-match=misc\n',
    // Pacemaker allows 5 s for this query. The first one takes longer, because QEMU has to translate Python.
    'etc/systemd/system/pacemaker.service.d/lab.conf':
      '[Service]\nTimeoutStartSec=300\nExecStartPre=-sh -c "fence_ipmilan -o metadata >/dev/null"\n',
    'usr/local/lib/lab-records.pl': recordServer,
    'etc/systemd/system/lab-records.service': `[Service]\nExecStart=perl /usr/local/lib/lab-records.pl :: ${RECORD_PORT}\nRestart=always\n`,
    'etc/systemd/system/ssh.service.d/lab.conf': '[Unit]\nWants=lab-records.service\n',
    'etc/systemd/system/lab-first-boot.target':
      '[Unit]\nRequires=basic.target\nWants=ssh.service dbus.service systemd-user-sessions.service\n',
  };
}
