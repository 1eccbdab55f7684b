// Installs Debian packages so that none of their services is started or enabled.
import { existsSync, readdirSync, readFileSync, readlinkSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { run } from './run.mjs';

const POLICY = '/usr/sbin/policy-rc.d';
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/** Whether Debian's packages can be installed here. Ubuntu and others name them differently or wrap them in snaps. */
export function canInstallPackages() {
  if (process.getuid?.() !== 0 || !existsSync('/etc/os-release')) return false;
  return /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'));
}

/** @param {readonly string[]} packages */
export async function installPackages(packages) {
  console.log(`Installing Debian packages: ${packages.join(' ')} ...`);
  const enabledBefore = bootLinks('/etc');
  const allowStarts = forbidStarts();
  // An interrupted installation has to be cleaned up too, so a signal takes effect afterward.
  let signal;
  const postpone = (name) => (signal = name);
  for (const name of SIGNALS) process.on(name, postpone);
  try {
    await install(packages, () => signal !== undefined);
  } finally {
    const disabled = disableNewServices('/etc', enabledBefore);
    if (disabled.length > 0) console.log(`Disabled: ${disabled.join(' ')}`);
    allowStarts();
    for (const name of SIGNALS) process.off(name, postpone);
    if (signal !== undefined) process.kill(process.pid, signal);
  }
}

let hasPackageLists = false;

async function install(packages, isInterrupted) {
  // The timeout, in seconds, is for another program that is installing, such as unattended-upgrades.
  const apt = (...args) =>
    run('apt-get', ['-o', 'DPkg::Lock::Timeout=300', ...args], {
      quiet: true,
      // needrestart would otherwise restart running services whose libraries were upgraded.
      env: { DEBIAN_FRONTEND: 'noninteractive', NEEDRESTART_SUSPEND: '1' },
    });
  const add = (...names) => apt('install', '-y', '--no-install-recommends', '--no-remove', ...names);
  if (!hasPackageLists) await apt('update');
  hasPackageLists = true;
  if (isInterrupted() || (await add(...packages)).code === 0) return;
  // One package that this release lacks must not keep the others out.
  for (const name of packages) {
    if (isInterrupted()) return;
    const { code, output } = await add(name);
    if (code !== 0) console.error(`${output}The Debian package ${name} could not be installed.`);
  }
}

/** Keeps packages from starting services. Returns a function that restores the machine's own policy. */
function forbidStarts() {
  const own = `${POLICY}.before-quorate`;
  // invoke-rc.d(8): exit status 101 forbids the action.
  const text = '#!/bin/sh\n# Written by Quorate while it installs packages.\nexit 101\n';
  if (existsSync(POLICY) && readFileSync(POLICY, 'utf8') !== text) renameSync(POLICY, own);
  writeFileSync(POLICY, text, { mode: 0o755 });
  return () => (existsSync(own) ? renameSync(own, POLICY) : rmSync(POLICY, { force: true }));
}

/**
 * The symbolic links that start services at boot: those of `systemctl enable`, and the start links of SysV init.
 * @param {string} etc
 * @returns {Set<string>}
 */
export function bootLinks(etc) {
  const units = linksBelow(join(etc, 'systemd/system')).filter((path) => readlinkSync(path) !== '/dev/null');
  const runlevels = ['S', 1, 2, 3, 4, 5].flatMap((level) => linksBelow(join(etc, `rc${level}.d`)));
  return new Set([...units, ...runlevels.filter(isStartLink)]);
}

/**
 * Disables what has been enabled since `bootLinks` returned `before`. It works on the links, because a container or chroot may
 * have no `systemctl`.
 * @param {string} etc
 * @param {ReadonlySet<string>} before
 * @returns {string[]} the names of the units and init scripts
 */
export function disableNewServices(etc, before) {
  const added = [...bootLinks(etc)].filter((path) => !before.has(path));
  const names = added.map((path) => basename(readlinkSync(path)));
  for (const path of added) {
    // Like `update-rc.d disable`. Without any link, the next upgrade of the package would enable the script again.
    if (isStartLink(path)) renameSync(path, join(dirname(path), `K${basename(path).slice(1)}`));
    else rmSync(path);
  }
  return [...new Set(names)].sort((a, b) => a.localeCompare(b));
}

const isStartLink = (path) => /\/rc.\.d\/S\d\d[^/]+$/.test(path);

function linksBelow(folder) {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? linksBelow(path) : entry.isSymbolicLink() ? [path] : [];
  });
}
