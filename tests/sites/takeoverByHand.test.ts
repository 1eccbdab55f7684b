import { expect, test } from 'vitest';
import { textOf } from '#bundle/files/configFragment.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { listPorts } from '#engine/listPorts.ts';
import { stepsIn } from '../support/runbookText.ts';
import { stubbedRun } from '../support/stubbedRun.ts';
import { edited, RECOVERY, withCopy } from './designs.ts';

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
    [/Install .*postgresql-17.*lvm2/, /system_id_source = "uname"/],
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
    [/Install .*targetcli/, /each iSCSI initiator/],
  ],
])('the page has the preparation and the commands for %s', (_, design, programs, texts) => {
  const page = pageOf(design);
  for (const text of texts) expect(page).toMatch(text);
  expect(page).not.toMatch(/OCF_RESKEY_(portals|ip)=/);
  expect(run(page, 'start')).toEqual({ status: 0, programs });
  const reverse = programs.toReversed().map((name) => (name === 'mount' ? 'umount' : name));
  expect(run(page, 'stop')).toEqual({ status: 0, programs: reverse });
});

/** The sources of a port on each server that has it. */
function sourcesOf(design, port) {
  const { index, view } = engine.analyze(design);
  const own = listPorts(view).ports.filter(({ ports, protocol }) => `${ports}/${protocol}` === port);
  return Object.fromEntries(own.map(({ hostId, from }) => [index.get(hostId).hostName, from]));
}

const recoveryHostOf = ({ elements }) =>
  elements[Object.values(elements).find(({ type }) => type === 'drbd-remote-copy').serverId].hostName;

test.each([
  ['PostgreSQL that the script starts', RECOVERY, '5432/tcp'],
  ['PostgreSQL on LVM', ON_LVM, '5432/tcp'],
  ['NFS', withCopy('ha-nfs'), '2049/tcp'],
  [
    'a helper of NFSv3',
    withCopy('ha-nfs', (builder) => builder.patch({ [builder.newest('export')]: { version: '3' } })),
    '20048/udp',
  ],
  ['iSCSI', withCopy('drbd-iscsi'), '3260/tcp'],
])('the runbook restricts the port of %s on the recovery server as in production', (_, make, port) => {
  const design = make();
  const [host, sources] = [recoveryHostOf(design), sourcesOf(design, port)];
  expect(sources.alice).not.toEqual([]);
  expect(sources[host]).toEqual(sources.alice);
  const script = generator.configs(engine.analyze(design)).find(({ path }) => path.endsWith('20-network-firewall.sh'));
  const step = stepsIn(textOf(script.lines)).find(({ code }) => code.includes(`step 'Open ports' ${host} `));
  expect(step.code.split('restrict_ports')[1]).toContain(port);
});

test('a database that stays in production admits the recovery server of a service that calls it', () => {
  const design = edited(RECOVERY, (builder) => {
    const callerId = builder.newest('service');
    const serverId = builder.server('dave', { 'network-client': '192.0.2.40' });
    builder.add({ type: 'service' }, 'service-dave', 'Accounts', {
      ...builder.design.elements[callerId],
      id: 'service-dave',
      role: 'database',
      serverId,
      standbyIds: [],
    });
  })();
  expect(sourcesOf(design, '3306/tcp')).toEqual({ dave: expect.arrayContaining(['192.0.2.31', '198.51.100.33']) });
});

test('the database does not start without its volume group', () => {
  expect(run(pageOf(ON_LVM), 'start', { 'LVM-activate': 'false' })).toEqual({ status: 1, programs: ['LVM-activate'] });
});

test('nothing is left to start on a plain filesystem', () => {
  expect(pageOf(RECOVERY)).not.toContain('by hand');
});
