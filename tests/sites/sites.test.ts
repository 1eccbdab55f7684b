import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { simulateDesign } from '#api/simulateDesign.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { describeScenario } from '#core/model/describeScenario.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { listConnections } from '#engine/listConnections.ts';
import { analyzeResilience } from '#engine/resilience/analyzeResilience.ts';
import { siteSections } from '#formats/resilience/siteSections.ts';
import { hostTable } from '#hosts/hostTable.ts';
import { planEntry } from '#hosts/planEntry.ts';
import { isAvailable } from '#kinds/common/index.ts';
import { planChange } from '#plan/planChange.ts';
import { edited, example, RECOVERY } from './designs.ts';

const all = (design, type) => engine.analyze(design).index.elements.filter((one) => one.type === type);
const serious = (design) =>
  engine
    .analyze(design)
    .findings.filter(({ severity, waived }) => severity !== 'info' && !waived)
    .map(({ message }) => message);
const files = (design) =>
  Object.fromEntries(
    generator
      .configs(engine.analyze(design))
      .map(({ path, lines }) => [path, lines.map(({ text }) => text).join('\n')]),
  );
const text = (design) => Object.values(files(design)).join('\n');
const fail = (...ids) => ids.map((elementId) => ({ type: 'fail', elementId }));
const works = (design, element, events) => isAvailable(element, engine.analyze(design, events).groupOf(element.id));
const siteRows = (design) =>
  siteSections(analyzeResilience(engine.simulate(design), 1))[0]
    .blocks[0].rows.slice(1)
    .map((row) => row.join(' | '));
const duplicate = (builder, ids) => builder.apply(engine.duplicateVerdict(builder.design, ids, 'beside').edit);

function choose(builder, fromId, toId, label) {
  const verdict = engine.connectVerdict(builder.design, fromId, toId);
  builder.apply((verdict.choices ?? [verdict]).find((one) => label.test(one.label)).edit);
}

/** A template in a site, and a duplicate of that site. */
const twinSites = (id) =>
  edited(id, (builder) => {
    builder.add({ type: 'site' }, 'site-a', 'North', { scale: 'site' });
    builder.patch(Object.fromEntries(all(builder.design, 'server').map((one) => [one.id, { siteId: 'site-a' }])));
    duplicate(builder, ['site-a']);
    builder.rename(builder.newest('site'), 'South');
  });

describe('routed networks', () => {
  const routed = edited('drbd-two-sites', (builder) => {
    for (const site of all(builder.design, 'site').slice(1))
      for (const { id } of engine.actions(builder.design, site.id))
        if (/^subnet-(?!network-client)/.test(id)) builder.act(site.id, id);
  });

  test('two routed sites and a routed witness have no new finding, and the preflight tests the routes', () => {
    const design = routed();
    expect(all(design, 'subnet').length).toBeGreaterThan(2);
    expect(serious(design)).toEqual(serious(example('drbd-two-sites')));
    expect(design.elements['address-bob-replication'].ip).toBe('10.1.2.32');
    expect(files(design)['runbook/00-preflight.sh']).toContain('-I 10.1.1.31 10.1.2.32');
    expect(engine.load(printDesign(design)).value).toEqual(design);
  });

  test('the round trip of a link counts for the replication across it', () => {
    const slow = edited(routed, (builder) =>
      all(builder.design, 'subnet').forEach(({ id }) => builder.set(id, 'roundTrip', 80)),
    );
    expect(engine.analyze(slow()).findings.map(({ ruleId }) => ruleId)).toContain('drbd/protocol-over-distance');
  });

  test('a duplicated site has its own subnets, and deleting one moves its addresses back', () => {
    const design = twinSites('postgresql-drbd')();
    expect(serious(design)).toEqual([]);
    const subnets = all(design, 'subnet');
    expect(subnets).toHaveLength(3);
    const prefixes = (one) =>
      new Set([...all(one, 'address'), ...all(one, 'floating-address')].map(({ ip }) => ip.replace(/\d+$/, ''))).size;
    expect(prefixes(design)).toBe(6);
    const merged = engine
      .removeVerdict(
        design,
        subnets.map(({ id }) => id),
      )
      .edit(design, sequentialIds());
    expect([prefixes(merged), serious(merged)]).toEqual([3, []]);
  });

  test('a dependency needs the link of the client network', () => {
    const design = edited(twinSites('postgresql-drbd'), (builder) => {
      const [north, south] = all(builder.design, 'service');
      builder.patch({ [north.id]: { callsIds: [south.id] } });
    })();
    const [[north], [client, replication]] = [all(design, 'service'), all(design, 'subnet')];
    expect([works(design, north, fail(replication.id)), works(design, north, fail(client.id))]).toEqual([true, false]);
  });

  test('Hosts offers to split a network whose addresses differ by site', () => {
    const design = example('drbd-two-sites');
    const keyOf = (id) => hostTable(engine, design).cells.find(({ elementId }) => elementId === id).key;
    const changes = new Map([
      [keyOf('address-alice-replication'), '172.20.1.5'],
      [keyOf('address-bob-replication'), '172.21.1.5'],
    ]);
    const ids = sequentialIds(design.elements);
    expect(planEntry(engine, design, [changes], ids).splits.map(({ cidr }) => cidr)).toEqual(['172.21.1.0/24']);
    const plan = planEntry(engine, design, [changes, { splitsNetworks: true }], ids);
    expect(plan.problems).toEqual([]);
    const after = plan.edit(design, ids);
    expect([after.elements['network-replication'].cidr, after.elements['address-bob-replication'].ip]).toEqual([
      '172.20.1.0/24',
      '172.21.1.5',
    ]);
    expect(serious(after)).toEqual(serious(design));
  });
});

describe.each([
  ['ha-nfs', 'export', /clientspec" value="10.20.0.0\/16"/, 'open_port tcp 2049 10.30.0.0/24'],
  ['nas', 'export', /10.20.0.0\/16\(rw.* backup.example.org\(rw/, '10.30.0.0/24(rw'],
  ['glusterfs', 'gluster-volume', /auth.allow .*10.20.0.0\/16,backup.example.org/, 'open_port tcp 24007 10.30.0.0/24'],
])('the storage of %s', (id, type, configured, forBox) => {
  test('serves a subnet, a hostname and a box', () => {
    const design = edited(id, (builder) => {
      builder.set(builder.newest(type), 'externalClients', ['10.20.0.0/16', 'backup.example.org']);
      builder.add({ type: 'box' }, 'box', 'Desktops', { icon: 'users', address: '10.30.0.0/24' });
      choose(builder, 'box', builder.newest(type), /as a client/);
    })();
    expect(serious(design)).toEqual(serious(example(id)));
    const plan = JSON.stringify(planChange({ design: example(id) }, design));
    expect([
      plan.includes('The plan does not cover this change'),
      plan.match(/"title":"[^"]*(Unmount|Stop) [^"]*/g),
    ]).toEqual([true, null]);
    const bundle = text(design);
    expect(bundle).toMatch(configured);
    expect(bundle).toContain(forBox);
    expect(bundle).toContain('must resolve `backup.example.org`');
    expect(listConnections(engine.kinds, engine.analyze(design).index).flatMap(({ from }) => from)).toContain(
      '10.30.0.0/24',
    );
  });
});

describe('a standby link', () => {
  test.each([
    ['postgresql-drbd', 'site'],
    ['postgresql-drbd', 'cluster'],
    ['postgresql-drbd', 'service'],
    ['postgresql-drbd', 'drbd-volume'],
    ['glusterfs', 'gluster-volume'],
  ])('in %s between two of type %s', (id, type) => {
    const twins = twinSites(id)();
    const design = edited(
      () => twins,
      (builder) => {
        const [production, standby] = all(twins, type);
        // A standby volume does not replace the clients that are lost with their site.
        if (type === 'gluster-volume')
          for (const { serverId } of all(twins, 'mount').filter(({ sourceId }) => sourceId === production.id))
            builder.patch({ [serverId]: { siteId: undefined } });
        choose(builder, production.id, standby.id, /the standby of/);
        builder.patch({ [builder.newest('standby')]: { lagSeconds: 30, takeoverMinutes: 20 } });
      },
    )();
    expect(serious(design)).toEqual(serious(twins));
    const [own, plain] = [files(design), files(twins)];
    expect(Object.keys(own).filter((path) => own[path] !== plain[path] && !path.endsWith('drill.md'))).toEqual([]);
    const { links, cards } = engine.draw(engine.analyze(design)).cards;
    expect(links.map(({ label }) => label.join())).toContain('Standby,lag 30 s,takeover 20 min');
    const spare = all(design, 'service').at(-1);
    expect(
      cards
        .flatMap(({ rows }) => rows)
        .filter(({ elementId }) => elementId === spare.id)
        .map(({ state }) => state.word),
    ).not.toContain('running');
    expect(siteRows(design)).toEqual([
      expect.stringMatching(/^North.*an operator switches.*assumed.*20 min.*30 s/),
      expect.stringMatching(/^South.*keeps running/),
      ...(type === 'gluster-volume' ? [expect.stringMatching(/^implied site.*rebuilds/)] : []),
    ]);
    expect(simulateDesign(design, { fail: ['North'] }).report).toMatch(/An operator can let .* take over/);
  });
});

describe('a remote copy', () => {
  const design = RECOVERY();
  const [service] = all(design, 'service');

  test('is drawn from a clustered pair in six gestures and one choice', () => {
    const drawn = edited('postgresql-drbd', (builder) => {
      builder.move(builder.newest('cluster'), builder.drop('site'));
      const disk = builder.drop('disk-data', builder.drop('server', builder.drop('site')));
      choose(builder, 'disk-alice-pgdata', disk, /asynchronous remote copy/);
    })();
    expect(serious(drawn)).toEqual([]);
    expect(all(drawn, 'subnet')).toHaveLength(2);
    expect(files(drawn)['hosts/charlie/etc/drbd.d/takeover.sh']).toContain('systemctl start postgresql');
  });

  test.each(['server-charlie', 'site-recovery', 'subnet-replication'])(
    'the loss of %s stops neither writes nor a local failover',
    (id) => {
      expect([fail(id), fail(id, 'server-alice')].map((events) => works(design, service, events))).toEqual([
        true,
        true,
      ]);
    },
  );

  test('gets no offer of a replica or tiebreaker, which would break it', () => {
    const offers = (one) =>
      Object.keys(one.elements)
        .flatMap((id) => engine.actions(one, id))
        .map(({ label }) => label)
        .filter((label) => /^Add .*(replica |tiebreaker)/.test(label));
    expect(offers(engine.remove(design, ['remote-copy']))).not.toEqual([]);
    expect(offers(design)).toEqual([]);
  });

  test.each(['ha-nfs', 'drbd-iscsi'])('of %s has its RPO, although the rest is done by hand', (id) => {
    const copied = edited(id, (builder) => {
      const cluster = builder.newest('cluster');
      builder.move(cluster, builder.drop('site'));
      choose(builder, cluster, builder.drop('server', builder.drop('site')), /asynchronous remote copy/);
      builder.set(builder.newest('drbd-remote-copy'), 'lagSeconds', 7);
    })();
    expect(siteRows(copied)[0]).toMatch(
      /rebuilds what has no standby \| unknown \| 7 s \| The takeover does not start it/,
    );
    expect(files(copied)['runbook/93-site-takeover.md']).toMatch(/run the stop commands under .*takeover.sh stop/);
  });

  test('is never left behind by a burst of writes', () => {
    const connections = files(design)['hosts/alice/etc/drbd.d/pgdata.res'].split('connection {');
    const remote = connections.filter((text) => text.includes('host charlie'));
    expect(remote.map((text) => text.match(/\S*congestion.*/g))).toEqual([
      ['on-congestion block;'],
      ['on-congestion block;'],
    ]);
  });

  test('is hidden from both fence handlers', () => {
    const own = files(design);
    expect(
      own['hosts/bob/etc/drbd.d/pgdata.res'].match(/fence-peer "\/etc\/drbd.d\/local-peers.sh 2 \//g),
    ).toHaveLength(2);
    const folder = mkdtempSync(join(tmpdir(), 'peers-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const write = (name, body) => writeFileSync(join(folder, name), `#!/bin/bash\n${body}`, { mode: 0o755 });
    write('drbdsetup', "printf 'exists peer-node-id:%s x\\n' 1 2 21; exit 3");
    write('handler', 'echo ${!DRBD_NODE_ID_*}; drbdsetup events2; echo $?');
    write('wrapper', own['hosts/bob/etc/drbd.d/local-peers.sh']);
    const env = { PATH: `${folder}:${process.env.PATH}`, DRBD_NODE_ID_1: 'bob', DRBD_NODE_ID_2: 'charlie' };
    expect(execFileSync(join(folder, 'wrapper'), ['2', 'handler'], { env, encoding: 'utf8' })).toBe(
      'DRBD_NODE_ID_1\nexists peer-node-id:1 x\nexists peer-node-id:21 x\n3\n',
    );
  });

  test('takes over only when an operator says so, and hands back', () => {
    const taken = [...fail('site-production'), { type: 'take-over', elementId: 'remote-copy' }];
    const back = [...taken, ...['site-production', 'remote-copy'].map((elementId) => ({ type: 'recover', elementId }))];
    expect(
      [taken.slice(0, 1), taken, [...taken, ...fail('server-charlie')], back].map((events) =>
        works(design, service, events),
      ),
    ).toEqual([false, true, false, true]);
    expect(describeScenario(back, engine.analyze(design).index)).toMatch(
      /^Production fails, then (.+) takes over, then Production recovers, then \1 goes back to standby$/,
    );
    expect(engine.analyze(design, back.slice(0, -1)).simulation.failed).toContain('server-alice');
    expect(
      simulateDesign(design, { fail: ['subnet-replication', 'Production'], takeOver: ['Recovery'] }).report,
    ).toContain('All writes since it fell behind are lost');
    expect(siteRows(design)[0]).toMatch(/switches to charlie \| 30 min \| 5 s/);
  });

  test.each([
    ['adding it', () => [engine.remove(design, ['remote-copy']), design]],
    [
      'an option of its resource',
      () => [design, edited(RECOVERY, (builder) => builder.set(builder.newest('drbd-resource'), 'pingInt', 20))()],
    ],
    [
      'another subnet',
      () => [design, edited(RECOVERY, (builder) => builder.set('subnet-replication', 'cidr', '10.9.0.0/24'))()],
    ],
  ])('a plan does not cover %s', (_what, make) => {
    const [before, after] = make();
    expect(JSON.stringify(planChange({ design: before }, after))).toContain('The plan does not cover this change');
  });

  test('a plan for another change compares the resource with its hosts', () => {
    const after = edited(RECOVERY, (builder) => builder.set(builder.newest('cluster'), 'stickiness', 321))();
    expect(JSON.stringify(planChange({ design }, after))).toContain('compare_config drbd-resource-');
  });
});

test('a pair of load balancers shares a virtual IP address without a cluster', () => {
  const design = edited('web-application', (builder) =>
    builder.drop('floating-address', all(builder.design, 'tier')[0].id),
  )();
  expect(all(design, 'box').at(-1)).toMatchObject({
    name: 'Virtual IP address',
    callsIds: [all(design, 'tier')[0].id],
  });
  expect(serious(design)).toEqual(serious(example('web-application')));
});
