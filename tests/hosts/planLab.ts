import { spawn } from 'node:child_process';
import { copyFileSync, chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { childOf, ended, execute, until, type Outcome } from './lab.ts';
import { isFull } from '../support/full.ts';

const STAND_INS =
  `apt-get attrd_updater chattr chronyc corosync corosync-cfgtool corosync-quorumtool crm_node crm_resource dpkg-query drbdadm drbdsetup
  exportfs findmnt ip modinfo modprobe mount mountpoint ping sysctl systemctl timedatectl umount`.split(/\s+/);

/** Only ends a script that hangs. A plan can start pcs dozens of times, while several labs share a core. */
const HANG_SECONDS = '500';

export const PLAN_LAB_TOOLS = ['unshare', 'nsenter', 'cibadmin', 'crm_simulate', 'pcs', 'crm', 'drbdadm', 'corosync'];

/** Hosts without daemons, whose Pacemaker tools work on one file. Nothing that they write outlives them. Needs root on Linux. */
export interface PlanLab {
  /** The folder that all hosts have as /shared. It has `cib.xml`, and a `log` of all logins and scheduler actions. */
  readonly shared: string;
  rootOf(host: string): string;
  /** Runs a shell command on a host. */
  run(host: string, command: string): Promise<Outcome>;
  /** Runs a script on a workstation from which QUORATE_SSH reaches the hosts. */
  runScript(path: string, args: readonly string[], input?: string): Promise<Outcome>;
}

/** Runs `use` with new hosts, and removes them afterward. */
export async function withPlanLab<T>(hosts: readonly string[], use: (lab: PlanLab) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-plan-lab-'));
  const [shared, ssh] = [join(folder, 'shared'), join(folder, 'ssh')];
  for (const path of ['roots', 'shared/bin']) mkdirSync(join(folder, path), { recursive: true });
  install('planSsh.sh', ssh);
  install('planStandIn.sh', join(shared, 'standIn.sh'));
  install('planId.sh', join(shared, 'bin/id'));
  install('systemctl.sh', join(shared, 'systemctl.sh'));
  if (!isFull) install('preloadedPcs.py', join(shared, 'bin/pcs'));
  for (const name of STAND_INS) symlinkSync('../standIn.sh', join(shared, 'bin', name));
  const namespaces = ['--mount', '--net', '--uts', '--pid'];
  const script = join(import.meta.dirname, 'planHosts.sh');
  const child = spawn('unshare', [...namespaces, '--fork', '--kill-child=KILL', 'bash', script, folder, ...hosts], {
    stdio: ['pipe', 'ignore', 'inherit'],
  });
  const end = (): void => void child.kill('SIGKILL');
  process.once('exit', end);
  try {
    const pid = await childOf(child.pid ?? 0);
    await until(() => existsSync(join(folder, 'ready')));
    const inside = (...words: string[]): Promise<Outcome> =>
      execute('nsenter', ['-t', `${pid}`, ...namespaces, 'timeout', '-k', '2', HANG_SECONDS, ...words]);
    return await use({
      shared,
      rootOf: (host) => `/proc/${pid}/root${folder}/roots/${host}/root`,
      run: (host, command) => inside(ssh, host, command),
      runScript: (path, args, input = '') =>
        inside('env', `QUORATE_SSH=${ssh}`, 'sh', '-c', 'printf %s "$0" | "$@" 2>&1', input, path, ...args),
    });
  } finally {
    end();
    process.off('exit', end);
    await ended(child);
    rmSync(folder, { recursive: true, force: true });
  }
}

function install(name: string, target: string): void {
  copyFileSync(join(import.meta.dirname, name), target);
  chmodSync(target, 0o755);
}
