import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { change } from '../rules/designs.ts';
import { scratchHost, type ScratchHost } from '../support/scratchHost.ts';
import { guestOnRawDrbd } from '../variants/volumeVariants.ts';

const MOCKS = `mkdir -p active enabled
systemctl() {
  local unit=\${*: -1}
  case $1 in
    is-enabled) [ -e "enabled/$unit" ] ;;
    cat) [ -e "installed/$unit" ] ;;
    enable) [ -e "installed/$unit" ] && touch "enabled/$unit" "active/$unit" ;;
    *) return 1 ;;
  esac
}
virsh() { [ ! -e broken ] && { [ -e active/libvirtd.service ] || [ -e active/virtqemud.socket ]; }; }`;

const MONOLITHIC = ['libvirtd.service'];
const MODULAR = ['virtnetworkd.socket', 'virtqemud.socket'];

function hostWith(installed: readonly string[], enabled: readonly string[], design = guestOnRawDrbd()): ScratchHost {
  const host = scratchHost(design, 'bob', MOCKS);
  for (const unit of installed) host.put(`installed/${unit}`, '');
  for (const unit of enabled) host.put(`enabled/${unit}`, '');
  return host;
}

test.each([
  ['libvirtd that the package has enabled', MONOLITHIC, MONOLITHIC, MONOLITHIC],
  ['both kinds, of which none is enabled', [...MONOLITHIC, ...MODULAR], [], MONOLITHIC],
  ['both kinds, of which the modular one is enabled', [...MONOLITHIC, ...MODULAR], ['virtqemud.service'], MODULAR],
  ['only modular daemons', MODULAR, [], MODULAR],
])('libvirt is started on a host with %s', (_, installed, enabled, started) => {
  const host = hostWith(installed, enabled);
  const start = host.steps('10-packages.sh', /start libvirt/);
  const verify = host.steps('80-verify.sh', /libvirt/);
  expect(host.run(verify).status).toBe(1);
  expect(host.run(start).status).toBe(0);
  expect(readdirSync(join(host.root, 'active')).sort()).toEqual(started);
  expect(host.run(start).output).toContain('nothing left to do');
  expect(host.run(verify).status).toBe(0);
});

test('without a cluster, too, the runbook stops if libvirt does not respond', () => {
  const host = hostWith(MONOLITHIC, [], change(guestOnRawDrbd, { 'cluster-kolab': null })());
  host.put('broken', '');
  const { status, output } = host.run(host.steps('10-packages.sh', /start libvirt/));
  expect(output).toContain('libvirt does not respond');
  expect(status).toBe(1);
});

test('at shutdown, the cluster stops before the modular daemons', () => {
  const host = scratchHost(guestOnRawDrbd(), 'bob', 'BUNDLE=$PWD\nreload_units() { echo reloaded; }');
  const step = host.movedSteps('10-packages.sh', /Keep libvirt running/);
  expect(host.run(step)).toMatchObject({ status: 0, output: expect.stringContaining('reloaded') });
  const dropIn = join(host.root, 'etc/systemd/system/resource-agents-deps.target.d/quorate-libvirt.conf');
  expect(readFileSync(dropIn, 'utf8')).toContain('[Unit]\nAfter=virtqemud.service\n');
  expect(host.run(step).output).toContain('nothing left to do');
});
