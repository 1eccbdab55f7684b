// Installs the cluster software and the other tools that the integration tests run.
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { canInstallPackages, installPackages } from './debianPackages.mjs';

/** A command of each tool, with its Debian package. The tests run them on files or in namespaces of their own. */
const COMMANDS = {
  'ansible-lint': 'ansible-lint',
  'ansible-playbook': 'ansible-core',
  certutil: 'libnss3-tools',
  corosync: 'corosync',
  'corosync-qdevice': 'corosync-qdevice',
  'corosync-qnetd': 'corosync-qnetd',
  crm: 'crmsh',
  crm_simulate: 'pacemaker-cli-utils',
  crontab: 'cron',
  depmod: 'kmod',
  dlm_controld: 'dlm-controld',
  dot: 'graphviz',
  drbdadm: 'drbd-utils',
  exportfs: 'nfs-kernel-server',
  fence_ipmilan: 'fence-agents',
  'ganesha.nfsd': 'nfs-ganesha',
  gawk: 'gawk',
  gluster: 'glusterfs-client',
  glusterd: 'glusterfs-server',
  ip: 'iproute2',
  nft: 'nftables',
  iscsiadm: 'open-iscsi',
  lvm: 'lvm2',
  lvmlockd: 'lvm2-lockd',
  'mkfs.btrfs': 'btrfs-progs',
  'mkfs.gfs2': 'gfs2-utils',
  'mkfs.ocfs2': 'ocfs2-tools',
  'mkfs.xfs': 'xfsprogs',
  mawk: 'mawk',
  jq: 'jq',
  multipath: 'multipath-tools',
  pacemakerd: 'pacemaker',
  pcs: 'pcs',
  pgrep: 'procps',
  python3: 'python3',
  'qemu-io': 'qemu-utils',
  sbd: 'sbd',
  scram: 'scram',
  shellcheck: 'shellcheck',
  'sphinx-build': 'python3-sphinx',
  'systemd-analyze': 'systemd',
  targetcli: 'targetcli-fb',
  tgtd: 'tgt',
  udevadm: 'udev',
  xmllint: 'libxml2-utils',
  yamllint: 'yamllint',
};

/** The tools that only the full run needs. */
const FULL_COMMANDS = { pdfimages: 'poppler-utils', lowriter: 'libreoffice-writer', localc: 'libreoffice-calc' };

/** The same for packages without a command on PATH. */
const FILES = {
  '/usr/lib/ocf/resource.d/heartbeat/Filesystem': 'resource-agents',
  // The paths of these two modules depend on the architecture, but those of their documentation do not.
  '/usr/share/doc/nfs-ganesha-vfs/copyright': 'nfs-ganesha-vfs',
  '/usr/share/doc/qemu-block-extra/copyright': 'qemu-block-extra',
};

/** PATH with the folders of system tools, which it lacks for ordinary users. */
export const TOOL_PATH = [process.env['PATH'] ?? '', '/usr/local/sbin', '/usr/sbin', '/sbin'].join(delimiter);

function missingPackages() {
  const folders = TOOL_PATH.split(delimiter);
  const wanted = { ...COMMANDS, ...(process.env['QUORATE_FULL'] === 'true' && FULL_COMMANDS) };
  const commands = Object.entries(wanted).filter(([command]) => !folders.some((f) => existsSync(join(f, command))));
  const files = Object.entries(FILES).filter(([file]) => !existsSync(file));
  return [...new Set([...commands, ...files].map(([, name]) => name))];
}

/** Says what will be installed. At a terminal, it also asks. */
async function confirm(packages) {
  console.log(
    [
      `The integration tests need ${packages.length} Debian packages, with their dependencies:`,
      `  ${packages.join(' ')}`,
      'No service is started or left enabled. The packages stay installed, and some add udev rules and initramfs hooks.',
      'Use a container or a test machine, not a storage host.',
    ].join('\n'),
  );
  if (!process.stdin.isTTY || process.env['CI'] === 'true') return true;
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  const answer = await terminal.question('Install them? [y/N] ').catch(() => '');
  terminal.close();
  return /^y(es)?$/i.test(answer.trim());
}

/**
 * Installs the missing tools, if this is root on Debian.
 * @returns {Promise<string>} why some tests cannot run; empty if all can
 */
export async function installTools() {
  if (process.platform !== 'linux') return 'they need Linux';
  const wanted = missingPackages();
  if (wanted.length > 0 && canInstallPackages() && (await confirm(wanted))) await installPackages(wanted);
  const missing = missingPackages();
  if (missing.length > 0) return `they need the Debian packages ${missing.join(' ')}`;
  return process.getuid?.() === 0 ? '' : 'they need root, to create namespaces';
}
