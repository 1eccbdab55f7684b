import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { templateDesign } from '../support/drbdVariants.ts';
import { scratchHost, type ScratchHost } from '../support/scratchHost.ts';
import { drbdGfs2Design, drbdSharedGfs2Design } from '../support/sharedVolumeDesigns.ts';

const MOCKS = `systemctl() {
  local unit=\${*: -1}
  case $1 in
    is-enabled) [ -e "enabled/$unit" ] && echo enabled ;;
    is-active) [ -e "active/$unit" ] ;;
    disable) rm "enabled/$unit" && if [ "$2" = --now ]; then rm -f "active/$unit"; fi ;;
    stop) rm "active/$unit" ;;
    cat) ;;
    *) return 1 ;;
  esac
}
pgrep() { [ -e "running/$2" ]; }
dlm_tool() { cat dlm-lockspaces; }
lvmlockctl() { cat lvm-lockspaces; }`;

const LOCK_UNITS = ['dlm', 'lvmlockd', 'lvmlocks'];

/** A host on which the packages have enabled these units, and systemd has started them. */
function hostWith(design: Design, units: readonly string[]): ScratchHost {
  const host = scratchHost(design, 'bob', MOCKS);
  for (const unit of units) for (const state of ['enabled', 'active']) host.put(`${state}/${unit}`, '');
  return host;
}

const unitsIn = ({ root }: ScratchHost, state: string): readonly string[] => readdirSync(join(root, state)).sort();

describe('units that only the cluster may start', () => {
  test.each<[string, () => Design, readonly string[]]>([
    ['GFS2', drbdGfs2Design, ['dlm']],
    ['a shared volume group', drbdSharedGfs2Design, LOCK_UNITS],
    ['a leftover dlm-controld', () => templateDesign('drbd-single-primary'), ['dlm']],
  ])('with %s, step 10 disables the lock daemons and step 80 checks that', (_, design, units) => {
    const host = hostWith(design(), units);
    const verify = host.steps('80-verify.sh', /only the cluster starts/);
    const before = host.run(verify);
    expect(before.status).toBe(1);
    for (const unit of units) expect(before.output).toContain(`${unit} is enabled`);
    expect(host.run(host.steps('10-packages.sh', /managed by the cluster/)).status).toBe(0);
    expect(unitsIn(host, 'enabled')).toEqual([]);
    expect(unitsIn(host, 'active')).toEqual(units);
    expect(host.run(verify).status).toBe(0);
  });

  test('step 15 stops lock daemons that nothing uses', () => {
    const host = hostWith(drbdSharedGfs2Design(), LOCK_UNITS);
    expect(host.run(host.steps('15-files.sh', /lock daemons/)).status).toBe(0);
    expect(unitsIn(host, 'active')).toEqual([]);
  });

  test.each([
    ['running/pacemakerd', ''],
    ['dlm-lockspaces', 'dlm lockspaces\nname          data\n'],
    ['lvm-lockspaces', 'LS dlm lvm_vg_data\n'],
  ])('a rerun on a live cluster stops none of them (%s)', (path, text) => {
    const host = hostWith(drbdSharedGfs2Design(), LOCK_UNITS);
    host.put(path, text);
    const { status, output } = host.run(host.steps('15-files.sh', /lock daemons/));
    expect([status, output]).toEqual([0, expect.stringContaining('dlm was started by systemd and may be in use')]);
    expect(unitsIn(host, 'active')).toEqual(LOCK_UNITS);
  });

  test('the socket of MariaDB cannot start the database on the standby node', () => {
    const host = hostWith(templateDesign('drbd-single-primary'), ['mariadb.socket']);
    host.put('active/mariadb', '');
    const verify = host.steps('80-verify.sh', /only the cluster starts/);
    expect(host.run(verify).output).toContain('mariadb.socket is enabled');
    expect(host.run(host.steps('15-files.sh', /mariadb\.socket/)).status).toBe(0);
    expect([unitsIn(host, 'enabled'), unitsIn(host, 'active')]).toEqual([[], ['mariadb']]);
    expect(host.run(verify).status).toBe(0);
  });

  test('step 80 reports DRBD that starts at boot', () => {
    const host = hostWith(drbdGfs2Design(), ['drbd']);
    const { status, output } = host.run(host.steps('80-verify.sh', /only the cluster starts/));
    expect([status, output]).toEqual([1, expect.stringContaining('drbd is enabled')]);
  });
});

describe('the installation of packages', () => {
  const OWN_POLICY = '#!/bin/sh\nexit 0\n';
  const ASKS_POLICY = 'apt-get() { [ "$1" = update ] || ./policy-rc.d dlm start || echo "policy says $?"; }';

  function install(host: ScratchHost, after = ''): string {
    return host.run(`POLICY=./policy-rc.d\ninstall_packages dlm-controld\n${after}`).output;
  }

  test('starts no service, and leaves no policy behind', () => {
    const host = scratchHost(drbdGfs2Design(), 'bob', ASKS_POLICY);
    expect(install(host)).toBe('policy says 101\n');
    expect(existsSync(join(host.root, 'policy-rc.d'))).toBe(false);
  });

  test.each([
    ['', 'a normal run'],
    ['trap - EXIT', 'a run that could not clean up'],
  ])('starts none where the policy of the host allows it, and restores that policy (%s) after %s', (after) => {
    const host = scratchHost(drbdGfs2Design(), 'bob', ASKS_POLICY);
    host.put('policy-rc.d', OWN_POLICY);
    expect([install(host, after), install(host)]).toEqual(['policy says 101\n', 'policy says 101\n']);
    expect(readFileSync(join(host.root, 'policy-rc.d'), 'utf8')).toBe(OWN_POLICY);
    expect(readdirSync(host.root).sort()).toEqual(['policy-rc.d', 'runbook']);
  });
});
