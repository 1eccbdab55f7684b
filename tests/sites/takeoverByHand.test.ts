import { expect, test } from 'vitest';
import { textOf } from '#bundle/files/configFragment.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { stubbedRun } from '../support/stubbedRun.ts';
import { edited, RECOVERY } from './designs.ts';

const withCopy = (id, prepare = (_builder) => {}) =>
  edited(id, (builder) => {
    prepare(builder);
    const cluster = builder.newest('cluster');
    builder.move(cluster, builder.drop('site'));
    const serverId = builder.drop('server', builder.drop('site'));
    const verdict = engine.connectVerdict(builder.design, cluster, serverId);
    builder.apply((verdict.choices ?? [verdict]).find(({ label }) => /asynchronous remote copy/.test(label)).edit);
  });

const ON_LVM = edited(RECOVERY, (builder) =>
  builder.patch({ [builder.newest('drbd-volume')]: { volumeGroup: 'vg_pg' } }),
);

const pageOf = (design) =>
  textOf(generator.configs(engine.analyze(design())).find(({ path }) => path === 'runbook/93-site-takeover.md').lines);

const AGENTS = ['LVM-activate', 'nfsserver', 'exportfs', 'iSCSITarget', 'iSCSILogicalUnit'];

/** Runs the start or the stop commands of a page, and returns each program with its first argument. */
function run(page, verb, faults = {}) {
  const block = page.match(/^ {4}\($[^]*?^ {4}\)$/gm)[verb === 'start' ? 0 : 1];
  const agents = AGENTS.map((type) => [`/usr/lib/ocf/resource.d/heartbeat/${type}`, faults[type] ?? '']);
  const stubs = {
    ...Object.fromEntries(agents),
    mount: '',
    umount: '',
    systemctl: '',
    mountpoint: `[ ${verb} = stop ]`,
  };
  const { status, calls } = stubbedRun('pasted', `#!/bin/bash\n${block}`, { stubs });
  const programs = calls.map((call) => call.split(' ')[0]).filter((name) => name !== 'mountpoint');
  return { status, programs: [...new Set(programs)] };
}

test.each([
  [
    'LVM',
    ON_LVM,
    ['LVM-activate', 'mount', 'systemctl'],
    [/Install .*postgresql-15.*lvm2/, /system_id_source = "uname"/, /Open 5432\/tcp/],
  ],
  [
    'NFS',
    withCopy('ha-nfs'),
    ['nfsserver', 'exportfs'],
    [/Install .*nfs-kernel-server/, /Replace `10.20.1.10` .*\/etc\/hosts/, /each NFS client/],
  ],
  [
    'iSCSI',
    withCopy('drbd-iscsi', (builder) => builder.patch({ [builder.newest('service')]: { blocksPort: true } })),
    ['iSCSITarget', 'iSCSILogicalUnit'],
    [/Install .*targetcli/, /Open 3260\/tcp/, /each iSCSI initiator/],
  ],
])('the page has the preparation and the commands for %s', (_, design, programs, texts) => {
  const page = pageOf(design);
  for (const text of texts) expect(page).toMatch(text);
  expect(page).not.toMatch(/OCF_RESKEY_(portals|ip)=/);
  expect(run(page, 'start')).toEqual({ status: 0, programs });
  const reverse = programs.toReversed().map((name) => (name === 'mount' ? 'umount' : name));
  expect(run(page, 'stop')).toEqual({ status: 0, programs: reverse });
});

test('the database does not start without its volume group', () => {
  expect(run(pageOf(ON_LVM), 'start', { 'LVM-activate': 'false' })).toEqual({ status: 1, programs: ['LVM-activate'] });
});

test('nothing is left to start on a plain filesystem', () => {
  expect(pageOf(RECOVERY)).not.toContain('by hand');
});
