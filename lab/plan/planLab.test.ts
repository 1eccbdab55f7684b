import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { missingPrerequisites } from '../prerequisites.ts';
import { bundleDesign } from '../../src/api/bundleDesign.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import { engine } from '../../src/engine/engine.ts';
import { serverEvents } from '../stages/faults.ts';
import { testedServices } from '../stages/serviceData.ts';
import { afterEvent, afterReboot, faultOf, fencedIn, isWritable, outcomesOf } from './faultPlan.ts';
import { labDesign } from './labDesign.ts';
import { planLab, type LabPlan } from './planLab.ts';
import { planUpdates } from './updatePlan.ts';

const designOf = (source: string, services?: string[], os?: string) => labDesign({ source, services, os });
const faultsOf = (plan: LabPlan) =>
  (['active', 'storage', 'drill'] as const).flatMap((name) => faultOf(name, plan, plan.analysis) ?? []);

describe('the plan of a lab', () => {
  test.each([
    ['drbd-single-primary', ['alice', 'replication']],
    ['drbd-cross-link', ['bob', 'replication']],
    ['drbd-dual-primary', ['bob', 'replication']],
    ['san', ['Kolab Server 1', 'san-a']],
    ['nas', ['Kolab Server 1', 'storage']],
    ['glusterfs', ['Kolab Server 1', 'GlusterFS Node 1']],
  ])('%s with one service has a bundle, a writer, two faults and a drill', async (id, faults) => {
    const design = designOf(id, ['imap']);
    const plan = planLab(design);
    expect(faultsOf(plan).map(({ element }) => element.name)).toEqual([...faults, faults[0]]);
    expect(plan.writers.length).toBeGreaterThan(0);
    const preflight = (await bundleDesign(design)).find(({ path }) => path === 'runbook/00-preflight.sh')?.content;
    expect(preflight).toContain('cyrus-imapd');
    expect(preflight).not.toContain('mariadb');
  });

  test.each(['drbd-single-primary', 'nas', 'glusterfs'])('%s is writable after each update in turn', (id) => {
    const plan = planLab(designOf(id));
    let state = plan.analysis;
    for (const { serverId } of planUpdates(plan)) {
      state = afterReboot(state, serverId);
      expect(plan.writers.map((writer) => isWritable(writer, state))).toEqual([true]);
    }
  });

  test.each(['drbd-single-primary', 'drbd-cross-link', 'drbd-dual-primary', 'san', 'nas', 'glusterfs'])(
    '%s is writable after each kill in turn',
    (id) => {
      const plan = planLab(designOf(id, ['smtp']));
      let state = plan.analysis;
      for (const guest of plan.guests) {
        for (const next of serverEvents({ plan, guests: [] }, 'kill', state.index.get(guest.id)))
          [state] = next(state).outcomes;
        expect(new Set(plan.writers.map((writer) => isWritable(writer, state)))).toEqual(new Set([true]));
      }
    },
  );

  test('each guest gets only its own packages', () => {
    const packages = planLab(designOf('glusterfs')).guests.map(({ packageSets }) => packageSets.flat());
    expect(packages.map((names) => names.includes('pacemaker'))).toEqual([false, false, true, true]);
    expect(packages.map((names) => names.includes('glusterfs-server'))).toEqual([true, true, false, false]);
  });

  test('the lab takes an address that the design does not use', () => {
    const design = patchElement(designOf('san'), 'san-controller-a', { port: '10.10.1.1' });
    expect(planLab(design).bridges.find(({ networkId }) => networkId === 'network-san-a')?.address).toBe(
      '10.10.1.2/24',
    );
  });

  test('a disk with a kernel name is attached at the position that gives it this name', () => {
    const design = patchElement(designOf('glusterfs'), 'disk-gluster1-vdb', { device: '/dev/vdd' });
    expect(planLab(design).guests[0]?.disks.map((disk) => disk?.device)).toEqual([undefined, undefined, '/dev/vdd']);
  });

  test('either of two primaries may be fenced after a link cut, but a single primary has one outcome', () => {
    const fencedAfterCut = (id: string) => {
      const plan = planLab(designOf(id));
      return outcomesOf(plan.analysis, faultOf('storage', plan, plan.analysis)!).map((state) => [...fencedIn(state)]);
    };
    expect(fencedAfterCut('drbd-dual-primary')).toEqual([['server-bob'], ['server-alice']]);
    expect(fencedAfterCut('drbd-single-primary')).toEqual([[]]);
  });
});

test.each(['san', 'drbd-dual-primary'])('a killed node of %s is expected to be fenced until it is back', (id) => {
  const plan = planLab(designOf(id));
  const [fault] = faultsOf(plan);
  const server = fault!.element;
  const [lost] = outcomesOf(plan.analysis, fault!);
  const back = afterEvent(lost!, { type: 'recover', elementId: server.id });
  expect([plan.analysis, lost!, back].map((state) => [...fencedIn(state)])).toEqual([[], [server.id], []]);
});

test.each(engine.templates.map(({ id }) => id))('writes to %s are expected to stop only without its storage', (id) => {
  const plan = planLab(designOf(id));
  const states = [plan.analysis, ...faultsOf(plan).map((fault) => outcomesOf(plan.analysis, fault)[0]!)];
  const succeed = states.map((state) => plan.writers.every((writer) => isWritable(writer, state)));
  expect(succeed).toEqual([true, true, id !== 'nas' && id !== 'glusterfs', true]);
});

describe('an iSCSI target', () => {
  const plan = planLab(designOf('drbd-iscsi'));

  test('the lab logs in as an allowed initiator', () => {
    expect(plan.writers.map(({ place }) => place)).toEqual([
      { iqn: 'iqn.2026-01.org.example:storage', lun: 0, initiator: 'iqn.2026-01.org.example:client1' },
    ]);
  });

  test('the active and the standby server are those of the current state', () => {
    const [lost] = outcomesOf(plan.analysis, faultsOf(plan)[0]);
    const back = afterEvent(lost, { type: 'recover', elementId: 'server-alice' });
    const targets = [plan.analysis, back].map((state) =>
      (['active', 'standby', 'isolation'] as const).map((name) => faultOf(name, plan, state)?.element.name),
    );
    expect(targets).toEqual([
      ['alice', 'bob', 'alice'],
      ['bob', 'alice', 'bob'],
    ]);
  });
});

test.each([
  ['drbd-single-primary', ['bob', 'alice']],
  ['drbd-cross-link', ['alice', 'bob']],
  ['nas', ['kolab2', 'kolab1']],
  ['glusterfs', ['gluster1', 'gluster2', 'kolab2', 'kolab1']],
])('the update of %s covers every host, with the commands of the procedure', async (id, hosts) => {
  const plan = planLab(designOf(id));
  const updates = planUpdates(plan);
  expect(updates.map(({ serverId }) => plan.guests.find((guest) => guest.id === serverId).hostName)).toEqual(hosts);
  const page = (await bundleDesign(plan.analysis.design)).find(({ path }) => path.includes('91-')).content;
  for (const { leave } of updates) {
    const positions = leave.map((command) => page.indexOf(` ${command}\n`));
    expect(positions).not.toContain(-1);
    expect(positions).toEqual(positions.toSorted((a, b) => a - b));
  }
});

describe('the designs in lab/designs', () => {
  const planOf = (name) =>
    planLab(designOf(fileURLToPath(new URL(`../designs/${name}.quorate.json`, import.meta.url))));

  test.each([
    ['logical-volumes', ['dovecot', 'samba', 'nginx'], ['dovecot-imapd', 'nginx', 'samba']],
    ['manual-switchover', ['dovecot', 'samba'], ['dovecot-imapd', 'samba']],
    ['san-sbd', ['imap'], ['cyrus-imapd', 'postfix']],
  ])('%s has a bundle, services with data, and a standby server to update', async (name, roles, packages) => {
    const plan = planOf(name);
    expect((await bundleDesign(plan.analysis.design)).map(({ path }) => path)).toContain(
      'runbook/91-rolling-update.md',
    );
    expect(testedServices(plan).map(({ service }) => service.role)).toEqual(roles);
    const [standby] = planUpdates(plan);
    expect(standby.packages).toEqual(packages);
    expect(standby.serverId).not.toBe(faultsOf(plan)[0].element.id);
  });

  test('only the design without a cluster is switched over manually', () => {
    expect(planOf('manual-switchover').switchover).toMatchObject({
      script: '/etc/drbd.d/switchover-kolab.sh',
      serverIds: ['server-alice', 'server-bob'],
    });
    expect(planOf('san-sbd').switchover).toBeUndefined();
  });
});

describe('what the lab refuses', () => {
  test('it names every element that it cannot host', () => {
    const template = engine.fromTemplate('drbd-single-primary')!;
    const design = patchElement(patchElement(template, 'cluster-kolab', { fencing: 'off' }), 'fence-bob', {
      agent: 'fence_virsh',
    });
    expect(() => planLab(design)).toThrow(/has no fencing.*\n- fence_bob is not an IPMI device/);
  });

  test('an address that would become a second command of ip', () => {
    const design = patchElement(designOf('san'), 'san-controller-a', { port: '10.10.1.41 dev lo\nnetns exec' });
    expect(() => planLab(design)).toThrow('Controller A has no valid IP address.');
  });

  test('a design in which no record could be written', () => {
    const design = engine.remove(designOf('san'), ['floating-address-192-0-2-10']);
    expect(() => planLab(design)).toThrow('need a virtual IP address');
  });

  test.each([
    [() => designOf('nas', undefined, 'el-9'), 'cannot boot el-9'],
    [() => designOf('nas', ['pop3']), 'no service "pop3". Its services are: ldap, database, imap, smtp, web.'],
    [
      () => designOf('no-such-file.json'),
      'Cannot read no-such-file.json (ENOENT). The templates are: drbd-single-primary',
    ],
  ])('bad input %#', (read, message) => {
    expect(read).toThrow(message);
  });
});

test('DRBD 9 needs modules or packages from the user', () => {
  const plan = planLab(designOf('drbd-tie-breaker'));
  const asks = (added: string[]) =>
    missingPrerequisites(plan, { added }, '').some((text) => /--add|requires Linux/.test(text));
  expect([asks([]), asks(['drbd.ko'])]).toEqual([true, process.platform !== 'linux' || process.arch !== 'x64']);
});

test.each([
  ['ha-nfs', ['web2', 'web3'], ['web1']],
  ['drbd-two-sites', [], []],
  ['drbd-tie-breaker', [], []],
])('on %s, only the loss of a client stops its writes', (source, without, clients) => {
  const { guests, writers, analysis } = planLab(labDesign({ source, without }));
  const stops = ({ id }) =>
    writers.some((writer) => !isWritable(writer, afterEvent(analysis, { type: 'fail', elementId: id })));
  expect(guests).toHaveLength(3);
  expect(guests.filter(stops).map(({ hostName }) => hostName)).toEqual(clients);
});

test('the clients of a GlusterFS pool without a cluster write through their mounts', () => {
  expect(planLab(designOf('gluster-arbiters')).writers.map(({ serverId }) => serverId)).toEqual([
    'server-web1',
    'server-web2',
  ]);
});
