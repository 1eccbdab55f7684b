import { expect, test } from 'vitest';
import { joinDeployments } from '../../src/bundle/runbook/deployment.ts';
import type { Design, TargetOs } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { generators } from '../../src/kinds/generators.ts';
import { change, onTarget } from '../rules/designs.ts';
import { kdumpThenIpmiDesign } from '../support/fencingDesigns.ts';
import { scratchHost } from '../support/scratchHost.ts';

function openings(design: Design): readonly string[] {
  const { ports } = joinDeployments(generators.map((kind) => kind.deploy(engine.analyze(design).view)));
  return ports
    .filter(({ why }) => why === 'fence_kdump')
    .map(({ hostId, protocol, ports: port, from }) => `${hostId} ${port}/${protocol} ${from.join(' ')}`);
}

function addressOf(host: string): string {
  return engine.analyze(kdumpThenIpmiDesign()).index.elements.find(({ id }) => id === `address-${host}-client`)!.name;
}

test('each node accepts the message from the address that the hostname of the other resolves to', () => {
  expect(openings(kdumpThenIpmiDesign())).toEqual([
    `server-bob 7410/udp ${addressOf('alice')}`,
    `server-alice 7410/udp ${addressOf('bob')}`,
  ]);
  expect(openings(change(kdumpThenIpmiDesign, { 'cluster-kolab': { fencing: 'off' } })())).toEqual([]);
});

test.each([
  ['7411', '7411'],
  ['99999', '7410'],
  ['$(id)', '7410'],
])('the parameter ipport=%s opens port %s', (value, port) => {
  const design = change(kdumpThenIpmiDesign, { 'kdump-server-alice': { parameters: [{ name: 'ipport', value }] } })();
  expect(openings(design)[0]).toContain(` ${port}/udp`);
});

test('the preflight fails without a crash kernel', () => {
  const host = scratchHost(kdumpThenIpmiDesign(), 'alice', '');
  const step = host.steps('00-preflight.sh', /crash kernel/).replaceAll('/sys/kernel/', './');
  host.put('kexec_crash_loaded', '0\n');
  expect(host.run(step)).toMatchObject({ status: 1, output: expect.stringContaining('none is loaded') as string });
  host.put('kexec_crash_loaded', '1\n');
  expect(host.run(step).status).toBe(0);
});

test.each<[TargetOs, string, string]>([
  ['el-9', 'kdump.conf', 'fence_kdump_nodes bob'],
  ['sles-16', 'sysconfig/kdump', 'KDUMP_POSTSCRIPT="/usr/lib/fence_kdump_send bob"'],
  ['debian-12', 'systemd/system/notify.service', 'ExecStart=/usr/libexec/fence-agents/fence_kdump_send bob'],
])('on %s, the runbook warns until the crash kernel is set up to send', (targetOs, file, line) => {
  const host = scratchHost(onTarget(targetOs, kdumpThenIpmiDesign)(), 'alice', '');
  const step = host.steps('80-verify.sh', /crash kernel/).replaceAll(' /etc/', ' ./etc/');
  expect(host.script('README.md')).toContain('must run `fence_kdump_send`');
  expect(host.run(step).output).toContain(`must send to ${addressOf('bob')} (UDP port 7410)`);
  host.put(`etc/${file}`, `${line}\n`);
  expect(host.run(step)).toEqual({ status: 0, output: expect.not.stringContaining('warning') as string });
});
