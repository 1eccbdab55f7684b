import { accessSync, constants, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { GuestPlan } from '../plan/planLab.ts';
import { slowdown } from '../support/slowdown.ts';
import type { Image } from './images.ts';
import { macAddress } from './network.ts';

/** Most of these only save time under emulation. Without `norandmaps`, QEMU translates each program again at every start. */
const KERNEL_ARGUMENTS = [
  'console=ttyS0 quiet loglevel=5 net.ifnames=0 no_timer_check',
  'mitigations=off norandmaps nokaslr init_on_alloc=0 randomize_kstack_offset=off audit=0 cryptomgr.notests',
  'cgroup_disable=memory lsm=capability rodata=off noreplace-smp nowatchdog psi=0 hardened_usercopy=off preempt=none',
  'systemd.show_status=0 SYSTEMD_SECCOMP=0',
];

/**
 * A first boot starts only the lab's own services, as on a host whose packages were installed after it booted. A resumed guest
 * loads its snapshot, and waits for the monitor command `cont`.
 */
export type Boot = 'first' | 'normal' | 'resumed';

export const SNAPSHOT = 'saved';

/** The image file of a guest's disk. Disk 0 is the system disk. */
export function diskFile(folder: string, number: number): string {
  return join(folder, `disk${number}.qcow2`);
}

/** Some cloud machines have `/dev/kvm` without hardware virtualization. It then runs only kernels that were built for it. */
export function hasKvm(): boolean {
  // The timers of KVM are in the kernel, where libfaketime has no effect.
  if (slowdown() > 1) return false;
  try {
    accessSync('/dev/kvm', constants.R_OK | constants.W_OK);
    return /^flags\s*:.* (vmx|svm)\b/m.test(readFileSync('/proc/cpuinfo', 'utf8'));
  } catch {
    return false;
  }
}

/**
 * An emulated guest reads the time stamp counter of this machine, whose frequency is half its BogoMIPS. If the guest had to
 * measure the frequency while QEMU is preempted, its clock could run many times too fast.
 */
function clockArguments(): readonly string[] {
  const bogoMips = /^bogomips\s*: ([\d.]+)/m.exec(readFileSync('/proc/cpuinfo', 'utf8'))?.[1];
  return bogoMips ? ['tsc=reliable', `tsc_early_khz=${Math.round(Number(bogoMips) * 500 * slowdown())}`] : [];
}

/** The command that runs a guest, with the QEMU Machine Protocol on standard input and output. */
export function qemuCommand(plan: GuestPlan, image: Image, folder: string, boot: Boot): readonly string[] {
  const host = Number(plan.sshAddress.split('.').at(-1));
  const kernelArguments = [
    ...KERNEL_ARGUMENTS,
    ...(hasKvm() ? [] : clockArguments()),
    ...(boot === 'first' ? ['systemd.unit=lab-first-boot.target'] : []),
  ];
  return [
    ['qemu-system-x86_64', '-nodefaults', '-display', 'none', '-machine', 'q35,sata=off,smbus=off,i8042=off'],
    hasKvm() ? ['-accel', 'kvm', '-cpu', 'host'] : ['-accel', 'tcg,tb-size=1024', '-cpu', 'qemu64'],
    ['-smp', '1', '-m', plan.isClusterNode ? '2048' : '1024', '-device', 'virtio-rng-pci'],
    ['-kernel', image.kernel, '-initrd', join(folder, 'initrd'), '-append', kernelArguments.join(' ')],
    ['-chardev', `file,id=console,append=on,path=${join(folder, 'console.log')}`, '-serial', 'chardev:console'],
    // A guest that resets itself is started again by the lab, which counts that and ends its first boot.
    ['-qmp', 'stdio', '-no-reboot'],
    // Killing QEMU discards the guest's caches but not the host's, so flushing to the host's disk would add nothing.
    ...[undefined, ...plan.disks].map((_, at) => [
      '-drive',
      `if=none,id=disk${at},format=qcow2,cache=unsafe,file=${diskFile(folder, at)}`,
      '-device',
      `virtio-blk-pci,drive=disk${at},serial=disk${at}`,
    ]),
    ...plan.interfaces.map(({ tap }, at) => [
      '-netdev',
      `tap,id=net${at},ifname=${tap},script=no,downscript=no`,
      '-device',
      `virtio-net-pci,netdev=net${at},mac=${macAddress(host, at)},romfile=`,
    ]),
    boot === 'resumed' ? ['-S', '-loadvm', SNAPSHOT] : [],
  ].flat();
}
