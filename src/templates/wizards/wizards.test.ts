import { describe, expect, test } from 'vitest';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { metadataOf } from '#core/model/field.ts';
import { normalizeValue } from '#core/model/valueFormat.ts';
import type { Design, TargetOs } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { Resource } from '#kinds/drbd/index.ts';
import { templates } from '../basic/index.ts';
import { drbdCluster } from './drbdCluster.ts';
import { glusterVolume } from './glusterVolume.ts';
import { wizards } from './index.ts';
import { nasClients } from './nasClients.ts';
import { sanCluster } from './sanCluster.ts';
import { wizardVerdict, type Wizard, type WizardRequest } from './wizard.ts';

const empty = engine.newDesign('Empty');

function insert(wizard: Wizard, values: WizardRequest['values'], design: Design = empty): Design {
  const verdict = wizardVerdict(engine, design, { wizard, values });
  if (!verdict.ok) throw new Error(verdict.why);
  let count = 0;
  return verdict.edit(design, (type) => `${type}-n${(count += 1)}`);
}

function whyNot(wizard: Wizard, values: WizardRequest['values'], design: Design = empty): string {
  const verdict = wizardVerdict(engine, design, { wizard, values });
  return verdict.ok ? `allowed: ${verdict.label}` : verdict.why;
}

function namesOf(design: Design, type: string): string[] {
  return engine.analyze(design).index.elements.flatMap((element) => (element.type === type ? [element.name] : []));
}

function errorsOf(design: Design): string[] {
  const { findings } = engine.analyze(design);
  return findings.flatMap(({ severity, ruleId, message }) => (severity === 'error' ? [`${ruleId}: ${message}`] : []));
}

describe.each(wizards.map((wizard) => [wizard.id, wizard] as const))('%s', (_id, wizard) => {
  test('builds a design without errors by itself', () => {
    expect(errorsOf(insert(wizard, {}))).toEqual([]);
  });

  test.each(templates.map(({ id }) => id))(
    'goes into %s and leaves what is there as it is, without a new error',
    (id) => {
      const before = engine.fromTemplate(id) ?? empty;
      const after = insert(wizard, {}, before);
      const kept = Object.entries(before.elements).filter(
        ([key]) => after.elements[key]?.name !== before.elements[key]?.name,
      );
      expect(kept).toEqual([]);
      expect(errorsOf(after).filter((error) => !errorsOf(before).includes(error))).toEqual([]);
      expect(engine.load(JSON.stringify(after)).ok).toBe(true);
    },
  );

  test('goes into a design twice', () => {
    expect(errorsOf(insert(wizard, {}, insert(wizard, {})))).toEqual([]);
  });
});

test.each([{ servers: 3 }, { servers: 2, tieBreaker: true }])(
  'a DRBD cluster with %j suspends its writes while it has no quorum',
  (values) => {
    const resources = engine.analyze(insert(drbdCluster, values)).index.all(Resource);
    expect(resources).toMatchObject([{ quorum: 'majority', onNoQuorum: 'suspend-io' }]);
  },
);

test.each<[WizardRequest['values'], TargetOs, Resource['generation'], number]>([
  [{ servers: 2 }, 'debian-12', '8.4', 1],
  [{ servers: 2 }, 'sles-15', '9', 2],
  [{ servers: 3 }, 'debian-12', '9', 2],
  [{ servers: 2, tieBreaker: true }, 'debian-12', '9', 2],
])('a DRBD cluster with %j on %s uses DRBD %s over %i networks', (values, targetOs, generation, links) => {
  const design = insert(drbdCluster, { ...values, resources: 2 }, { ...empty, targetOs });
  const resources = engine.analyze(design).index.all(Resource);
  expect(resources.map((resource) => [resource.generation, resource.networkIds.length])).toEqual([
    [generation, links],
    [generation, links],
  ]);
  expect(errorsOf(design)).toEqual([]);
});

test('a DRBD cluster of three with two resources and custom names', () => {
  const design = insert(drbdCluster, { servers: 3, resources: 2, hostNames: ['mail1', 'mail2', 'mail3'] });
  expect(namesOf(design, 'server')).toEqual(['mail1', 'mail2', 'mail3']);
  expect(namesOf(design, 'member')).toEqual(['mail1', 'mail2', 'mail3']);
  expect(namesOf(design, 'drbd-replica')).toEqual(
    ['r0', 'r1'].flatMap((name) => [1, 2, 3].map((at) => `${name} on mail${at}`)),
  );
  expect(namesOf(design, 'mount')).toEqual(['/srv/r0', '/srv/r1']);
});

test('servers without a name continue the numbering', () => {
  expect(namesOf(insert(drbdCluster, { servers: 4, hostNames: ['web1', 'web2'] }), 'server')).toEqual([
    'web1',
    'web2',
    'web3',
    'web4',
  ]);
});

test('a DRBD cluster of two with a tie-breaker has a third server without data', () => {
  const design = insert(drbdCluster, { servers: 2, tieBreaker: true });
  const replicas = Object.values(design.elements).filter(({ type }) => type === 'drbd-replica');
  expect(replicas).toMatchObject([{ role: 'primary' }, { role: 'secondary' }, { role: 'tie-breaker', disks: [] }]);
  expect(namesOf(design, 'member')).toHaveLength(3);
});

test('the address plan is that of the parameters where there is none yet, else that of the design', () => {
  const plan = { clientSubnet: '198.51.100.0/24', replicationSubnet: '10.77.1.0/24' };
  const first = insert(drbdCluster, plan);
  expect(namesOf(first, 'address').filter((ip) => ip.startsWith('198.51.100.'))).toHaveLength(2);
  expect(namesOf(first, 'address').filter((ip) => ip.startsWith('10.77.1.'))).toHaveLength(2);
  const second = insert(drbdCluster, { clientSubnet: '203.0.113.0/24' }, first);
  expect(namesOf(second, 'network').toSorted()).toEqual(['client', 'replication', 'ring']);
  expect(namesOf(second, 'address').filter((ip) => ip.startsWith('198.51.100.'))).toHaveLength(4);
});

test.each([
  ['make-replica-3', { form: 'replicate', setSize: 3 }],
  ['add-arbiter', { form: 'arbiter', setSize: 3 }],
  ['make-2-plus-1', { form: 'disperse', setSize: 3, redundancy: 1 }],
])('a GlusterFS volume by %s has its sets over three servers', (form, expected) => {
  const design = insert(glusterVolume, { form, sets: 2 });
  const elements = Object.values(design.elements);
  expect(elements.filter(({ type }) => type === 'gluster-volume')).toMatchObject([expected]);
  const bricks = elements.filter(({ type }) => type === 'brick') as unknown as { serverId: string; position: number }[];
  const hosts = bricks.toSorted((a, b) => a.position - b.position).map(({ serverId }) => serverId);
  expect(hosts).toHaveLength(6);
  expect(new Set(hosts.slice(0, 3)).size).toBe(3);
  expect(hosts.slice(3)).toEqual(hosts.slice(0, 3));
});

test('every server reaches every LUN over both fabrics', () => {
  const design = insert(sanCluster, { servers: 3, luns: 2 });
  expect(namesOf(design, 'san-initiator')).toHaveLength(3);
  expect(namesOf(design, 'lun')).toHaveLength(2);
  expect(namesOf(design, 'san-path')).toHaveLength(6);
});

test('clients of a NAS mount each export', () => {
  expect(namesOf(insert(nasClients, { servers: 3, exports: 2 }), 'mount')).toHaveLength(6);
});

test.each([
  [drbdCluster, { servers: 9 }, 'servers'],
  [drbdCluster, { hostNames: ['a b'] }, 'which is invalid (expected dot-separated labels'],
  [drbdCluster, { hostNames: ['mail', 'MAIL'] }, 'A server named MAIL already exists'],
  [drbdCluster, { clientSubnet: 'x"; rm -rf /' }, 'expected CIDR notation'],
  [
    drbdCluster,
    { clientSubnet: '10.1.1.0/24' },
    'The client network has the subnet 10.1.1.0/24 too. Choose another for one of them.',
  ],
  [drbdCluster, { servers: 3, tieBreaker: true }, 'A tiebreaker is for two servers, but there are 3'],
  [drbdCluster, { hostNames: ['localhost'] }, 'loopback'],
  [glusterVolume, { form: '__proto__' }, 'form'],
])('%# is refused with the reason', (wizard, values, why) => {
  expect(whyNot(wizard, values)).toContain(why);
});

describe.each(wizards)('$id has the checks of the inspector', (wizard) => {
  const usual = insert(wizard, {});
  const fieldsOf = (name: string): readonly [type: string, field: string, texts: readonly string[]] =>
    name === 'hostNames'
      ? ['server', 'hostName', ['db1.example.com', 'db1.example.com.', 'DB1', 'db_1', '-db', '17', 'a'.repeat(64)]]
      : ['network', 'cidr', ['10.9.1.5/24', '127.0.0.0/24', '239.1.1.0/24', '10.9.0.0/255.255.0.0', '10.9.1.0', '']];
  const names = Object.keys(wizard.parameters.shape).filter((name) => /^hostNames$|Subnet$/.test(name));

  test.each(names)('in %s', (name) => {
    const [type, field, texts] = fieldsOf(name);
    const { index } = engine.analyze(usual);
    const element = index.elements.find(
      (one) => one.type === type && (type === 'server' || one['cidr'] === wizard.parameters.parse({})[name]),
    )!;
    const { format } = metadataOf(engine.catalog.get(type)!.fields[field]!)!;
    for (const text of texts) {
      const typed = engine.fieldVerdict(
        usual,
        element.id,
        field,
        normalizeValue(text, format, { element, index }).text,
      );
      const { findings } = engine.analyze(typed.ok ? typed.edit(usual, sequentialIds(usual.elements)) : usual);
      const error = findings.find((one) => one.severity === 'error' && one.elementId === element.id);
      const verdict = wizardVerdict(engine, empty, { wizard, values: { [name]: type === 'server' ? [text] : text } });
      expect(verdict, text).toMatchObject(error ? { why: error.message, parameter: name } : { ok: true });
    }
  });
});

test('the parameter with the fault is named, also beside others that were typed', () => {
  const values = { hostNames: ['db1.example.com'], clientSubnet: '10.9.0.0/24', ringSubnet: '127.0.0.0/24' };
  expect(wizardVerdict(engine, empty, { wizard: drbdCluster, values })).toMatchObject({ parameter: 'ringSubnet' });
  expect(whyNot(drbdCluster, { hostNames: ['db1', 'db1.example.com'] })).toContain('differs only in its domain');
  const plan = { clientSubnet: 'fd00:1::/64', replicationSubnet: 'fd00:2::/64', ringSubnet: 'fd00:3::/64' };
  expect(errorsOf(insert(drbdCluster, plan))).toEqual([]);
});

test.each([nasClients, glusterVolume])('$id stays out of the fabrics of a SAN', (wizard) => {
  const before = insert(sanCluster, {});
  const after = insert(wizard, { storageSubnet: '10.77.0.0/24' }, before);
  const device = Object.values(after.elements).find(({ type }) => /^(filer|gluster-pool)$/.test(type))!;
  expect(after.elements[device['networkId']]).toMatchObject({ name: 'storage', cidr: '10.77.0.0/24' });
});

test('more names than servers are refused, not dropped', () => {
  expect(whyNot(drbdCluster, { servers: 2, hostNames: ['a', 'b', 'c', 'd'] })).toBe(
    'Too many hostnames: the number of servers is 2, which leaves none for c, d.',
  );
  expect(whyNot(drbdCluster, { servers: 2, tieBreaker: true, hostNames: ['a', 'b', 'c'] })).toMatch(/^allowed/);
});

test('a name that is taken is refused', () => {
  const before = engine.fromTemplate('drbd-single-primary') ?? empty;
  expect(whyNot(drbdCluster, { hostNames: ['Alice'] }, before)).toBe(
    'A server named Alice already exists. Choose another name.',
  );
});

describe('a subnet', () => {
  const roomy = ['192.0.2.0/24', '10.1.1.0/24', '10.2.1.0/24', '10.10.1.0/24'];
  const addresses = (design: Design): string[] =>
    engine
      .analyze(design)
      .index.elements.flatMap((element) =>
        'ip' in element && element.type !== 'fence-device' ? [String(element.ip)] : [],
      );

  test.each([
    [drbdCluster, { servers: 2 }, 30],
    [drbdCluster, { servers: 2, tieBreaker: true }, 29],
    [glusterVolume, {}, 29],
    [sanCluster, { servers: 6 }, 29],
    [nasClients, { servers: 5 }, 29],
  ])('%# that is just large enough has room for all', (wizard, values, prefix) => {
    const subnets = Object.keys(wizard.parameters.shape).filter((name) => name.endsWith('Subnet'));
    const plan = subnets.map((name, at) => [name, roomy[at]?.replace('/24', `/${prefix}`)]);
    const tight = addresses(insert(wizard, { ...values, ...Object.fromEntries(plan) }));
    expect(tight).not.toContain('');
    expect(tight).toHaveLength(addresses(insert(wizard, values)).length);
  });

  test('that is too small is refused with what is needed, and the parameter is named', () => {
    const wanted = { wizard: nasClients, values: { servers: 6, storageSubnet: '10.10.1.0/29' } };
    expect(wizardVerdict(engine, empty, wanted)).toEqual({
      ok: false,
      why: '7 addresses are required, but 10.10.1.0/29 has only 6 for hosts.',
      parameter: 'storageSubnet',
    });
  });

  test('that the design has is refused once its addresses are used up, without naming a parameter', () => {
    const wanted = { wizard: drbdCluster, values: { clientSubnet: '192.0.2.0/30' } };
    expect(wizardVerdict(engine, insert(wanted.wizard, wanted.values), wanted)).toEqual({
      ok: false,
      why: '2 addresses are required, but client has only 0 free. Enlarge its subnet first.',
      parameter: undefined,
    });
  });

  test('is ignored if the design has such a network', () => {
    const before = insert(glusterVolume, {});
    expect(whyNot(glusterVolume, { storageSubnet: '10.10.9.0/32' }, before)).toMatch(/^allowed/);
  });
});
