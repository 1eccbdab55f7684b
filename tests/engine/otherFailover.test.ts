import { describe, expect, test } from 'vitest';
import { diff, importDot, plan, render } from '../../src/api/index.ts';
import { textOf } from '../../src/bundle/files/configFragment.ts';
import { pastePart } from '../../src/clipboard/pastePart.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import type { Design } from '../../src/core/model/design.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { activeHosts, FloatingAddress, hostOfAddress, isAvailable, Service } from '../../src/kinds/common/index.ts';
import { change } from '../rules/designs.ts';
import { caseDesign } from '../support/caseDesigns.ts';

const fail = (elementId: string) => ({ type: 'fail', elementId }) as const;
const problemsOf = (design: Design) =>
  engine.analyze(design).findings.flatMap(({ severity, ruleId }) => (severity === 'info' ? [] : ruleId));
const hostsOf = (design: Design, id: string, events = []) => {
  const group = engine.analyze(design, events).groupOf(id);
  return activeHosts(group.index.get(id), group);
};
const fileOf = (design: Design, path: RegExp) =>
  generator
    .configs(engine.analyze(design))
    .flatMap((file) => (path.test(file.path) ? textOf(file.lines) : []))
    .join('\n');
const reportOf = (design: Design) => analyzeResilience(engine.analyze(design), 1);
const phasesOf = (design: Design, id: string) => reportOf(design).services.find((one) => one.id === id).rtoPhases;
const applied = (design: Design, { edit }) => edit(design, sequentialIds(design.elements));

const IMAP = 'service-imap';
const VIP = 'floating-address-192-0-2-10';
const ROLES = ['ldap', 'database', 'smtp', 'web'];
const nas = change('nas', {})();
const clusterId = Object.values(nas.elements).find(({ type }) => type === 'cluster').id;
const {
  serverId: first,
  standbyIds: [second],
} = nas.elements[IMAP];
const beside = patchElement(nas, IMAP, { failoverBy: 'vsphere' });
const alone = engine.remove(beside, [clusterId, ...ROLES.map((role) => `service-${role}`)]);
const withAddress = applied(alone, engine.dropVerdict(alone, { new: 'floating-address' }, IMAP));

describe.each([
  ['without a cluster', withAddress],
  ['beside Pacemaker', beside],
])('a service that other software fails over, %s', (_, design) => {
  test('restarts on its standby, stays there, and stops with its last server', () => {
    expect(hostsOf(design, IMAP)).toEqual([first]);
    expect(hostsOf(design, IMAP, [fail(first)])).toEqual([second]);
    expect(hostsOf(design, IMAP, [{ type: 'isolate', elementId: first }])).toEqual([second]);
    expect(hostsOf(design, IMAP, [fail(first), { type: 'recover', elementId: first }])).toEqual([second]);
    expect(hostsOf(design, IMAP, [fail(first), fail(second)])).toEqual([]);
    expect(engine.analyze(design, [fail(first)]).simulation.steps).toContainEqual(
      expect.objectContaining({ event: 0, why: 'Failover by vSphere is assumed, not configured.' }),
    );
  });

  test('is reported as assumed, with an assumed or stated takeover time and no fencing', () => {
    expect(reportOf(design).warnings).toContainEqual(
      'Failover of IMAP and 192.0.2.10 by vSphere is assumed. Quorate does not configure it.'.replace(
        '192.0.2.10',
        engine.analyze(design).index.all(FloatingAddress)[0].ip,
      ),
    );
    expect(phasesOf(design, IMAP).map(({ phase }) => phase)).toEqual(['detection', 'start', 'clients']);
    expect(phasesOf(design, IMAP)[0]).toMatchObject({ seconds: 120, basis: expect.stringMatching(/^assumed/) });
    expect(phasesOf(patchElement(design, IMAP, { takeoverSeconds: 450 }), IMAP)[0]).toMatchObject({ seconds: 450 });
  });

  test('gets open ports, but no resource, unit or address', () => {
    expect(fileOf(design, /firewall/)).toContain('993');
    expect(fileOf(design, /^cluster\/|systemd|packages|60-|70-/)).not.toMatch(/cyrus-imapd|IPaddr2/);
  });

  test('keeps that in its file and in a copy', () => {
    expect(engine.load(printDesign(design))).toMatchObject({ ok: true, value: { elements: design.elements } });
    const part = engine.copy(design, [IMAP]);
    const pasted = pastePart(engine, design, { part, chainOf: () => [second], newId: sequentialIds(design.elements) });
    expect(pasted.design.elements[pasted.roots[0]]).toMatchObject({ failoverBy: 'vsphere' });
  });

  test.each(['modern', 'kolab'])('keeps that in DOT of the %s look', async (look) => {
    const shown = { ...design, look, view: { ...design.view, hiddenLayers: [] } };
    const { index } = engine.analyze((await importDot(await render(shown, { format: 'dot', style: 'docs' }))).design);
    const typesIn = (one) => ['cluster', 'floating-address'].map((type) => one.elements.some((e) => e.type === type));
    expect(index.all(Service).find(({ name }) => name === 'IMAP')).toMatchObject({ failoverBy: 'vsphere' });
    expect(typesIn(index)).toEqual(typesIn(engine.analyze(design).index));
  });
});

test('its virtual IP address needs no cluster', () => {
  expect(engine.analyze(withAddress).index.all(FloatingAddress)).toMatchObject([{ followsId: IMAP }]);
  expect(withAddress.elements[clusterId]).toBeUndefined();
  expect(problemsOf(withAddress).filter((id) => id.startsWith('cluster/'))).toEqual([]);
});

test('a diff and a plan show the change, and the plan leaves the other software to the operator', () => {
  expect(JSON.stringify(diff(nas, beside))).toContain('Failed over by');
  expect(plan(nas, beside).steps.map(({ title }) => title)).toContainEqual(expect.stringMatching(/by hand.*IMAP/));
});

test('the address of a service on all its servers moves by itself', () => {
  const design = patchElement(withAddress, IMAP, { failoverBy: 'keepalived', runsOn: 'all' });
  const [address] = engine.analyze(design).index.all(FloatingAddress);
  expect(hostsOf(design, IMAP)).toEqual([first, second]);
  const link = Object.values(design.elements).find(
    (one) => one.serverId === first && one.networkId === address.networkId,
  );
  for (const lost of [first, link.id]) {
    const group = engine.analyze(design, [fail(lost)]).groupOf(IMAP);
    expect(hostOfAddress(address, group)).toBe(second);
    expect(isAvailable(design.elements[IMAP], group)).toBe(true);
  }
  expect(phasesOf(design, IMAP)).toContainEqual(
    expect.objectContaining({ basis: expect.stringMatching(/keepalived/) }),
  );
});

test('nothing promotes single-primary DRBD for it', () => {
  const design = change('drbd-single-primary', { [IMAP]: { failoverBy: 'ovirt' }, 'cluster-kolab': null })();
  expect(hostsOf(design, IMAP)).toEqual(['server-alice']);
  expect(hostsOf(design, IMAP, [fail('server-alice')])).toEqual([]);
  expect(problemsOf(design)).toContain('common/storage-not-failed-over');
});

test('only software that changes routes can move an address outside its subnet', () => {
  const outside = (failoverBy) => problemsOf(patchElement(nas, VIP, { ip: '198.51.100.7', failoverBy }));
  expect(outside('keepalived')).toContain('cluster/floating-address-outside-subnet');
  expect(outside('cloud')).not.toContain('cluster/floating-address-outside-subnet');
});

const [OVIRT, AWS, AWS_ADDRESS] = ['trial/ovirt', 'agreement/other-aws', 'agreement/other-aws-virtual-ip'];

describe('valid designs with other failover software', () => {
  const marked = (design: Design, ruleId: string) =>
    applied(
      design,
      engine
        .analyze(design)
        .findings.find((one) => one.ruleId === ruleId)
        .suggestions.at(-1),
    );
  const FAIR = ['cluster/single-ring', 'drbd/replication-on-client-network'];

  test('oVirt restarts its hosted engine', () => {
    const design = marked(caseDesign(OVIRT), 'cluster/managed-server-outside-cluster');
    expect(problemsOf(design)).toEqual([]);
    const service = reportOf(design).services.find(({ name }) => name === 'Hosted Engine');
    expect(service).toMatchObject({ status: 'available', rtoSeconds: expect.any(Number) });
  });

  test('a cloud moves an address between subnets, and its clients pass the firewall', () => {
    const design = marked(caseDesign(AWS_ADDRESS), 'cluster/floating-address-across-subnets');
    expect(problemsOf(design)).toEqual(FAIR);
    expect(fileOf(design, /cib\.xml/)).not.toContain('IPaddr2');
    expect(fileOf(design, /firewall/)).toMatch(/5432.*192\.0\.2\.0\/24|192\.0\.2\.0\/24.*5432/);
  });

  test('an agent that moves an address counts as one', () => {
    expect(problemsOf(caseDesign(AWS))).toEqual(FAIR);
  });
});
