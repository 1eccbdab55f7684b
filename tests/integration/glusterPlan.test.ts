// Plans applied with apply.sh to a pool of real glusterd daemons, while a client writes.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { patchElement, putElements, removeElements } from '../../src/core/edits/edit.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { engine } from '../../src/engine/engine.ts';
import { findDifferences } from '../../src/engine/findDifferences.ts';
import { importConfig } from '../../src/engine/importConfig.ts';
import { planChange } from '../../src/plan/planChange.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { onThisSystem } from '../hosts/onThisSystem.ts';
import { CLIENT, gluster, succeed } from '../hosts/glusterEvents.ts';
import { execute, openLab, until, type Lab } from '../hosts/lab.ts';
import { addRunbookHost, runbookScripts, runScript } from '../hosts/runbookHost.ts';
import { adding, patched, without } from '../plan/planning.ts';
import { glusterDesign } from '../support/glusterDesign.ts';
import { withFolderUntil, writeTextsTo } from '../support/writeBundle.ts';
import { removeFolder, writeConfigs } from './bundleFolder.ts';
import { hasTools } from './hasTools.ts';
import { isFull } from '../support/full.ts';

const COLLECT = readFileSync(join(import.meta.dirname, '../../src/import/config/collect.sh'), 'utf8');
const SSH = join(import.meta.dirname, '../hosts/fakeSsh.sh');
const SPARE = 'n4';
const FIRST = '/data/glusterfs/gv0/brick';
const SIZE = 400 * 2 ** 20;

/** Appends numbers to a file, and records those that were synced. */
const WRITER = `for ((number = 1; ; number++)); do
  [ ! -e /run/stop ] || break
  if echo $number | dd of=/srv/mail/log oflag=append conv=notrunc,fsync status=none; then echo $number >>/run/written; else echo $number >>/run/failed; fi
  sleep 0.2
done
: >/run/stopped`;

/** The machines share the corosync.conf of the Debian package, whose example node an import would add as a host. */
const STOCK_COROSYNC = /^==> \S+\/corosync\.conf <==\n[^]*?(?=^==> )/m;

const FAILING_COMMIT = `#!/bin/sh
case "$*" in *reset-brick*commit*) echo 'volume reset-brick: failed' >&2; exit 1 ;; esac
exec /usr/sbin/gluster "$@"
`;

function drawn(options) {
  const design = removeElements(engine.catalog, onThisSystem(glusterDesign(options)), ['server-k2']);
  return elementsOf(design, 'disk')
    .filter(({ purpose }) => purpose === 'data')
    .reduce((one, { id }) => patchElement(one, id, { size: SIZE }), design);
}

const pair = drawn({ form: 'replicate', bricks: 2, volume: { favoriteChild: 'mtime' } });
const withArbiter = drawn({ form: 'arbiter', bricks: 3, serverQuorum: 'on', volume: { pingTimeout: 30 } });

let lab: Lab;
/** The servers that are up, apart from the spare one. */
let servers = ['n1', 'n2', 'n3'];

const brickAt = (design, position) => elementsOf(design, 'brick').find((one) => one.position === position);

/** Puts a brick on a disk that is new to the design and to its host. */
async function onNewDisk(design, brick, device) {
  const { serverId } = brick;
  await lab.addDisk(design.elements[serverId].hostName, device);
  const disk = {
    ...pair.elements['disk-n1-vdb'],
    id: `${serverId}${device.replaceAll('/', '-')}`,
    name: device,
    serverId,
    device,
  };
  return putElements(design, [disk, { ...brick, backingId: disk.id }]);
}

async function deploy(bundle, hosts) {
  for (const script of runbookScripts(bundle)) {
    const outcomes = await Promise.all(hosts.map((host) => runScript(lab, host, script, '/dev/vdb')));
    for (const { code, output } of outcomes) expect(code, output).toBe(0);
  }
}

async function collected() {
  const files = await Promise.all(
    [...servers, CLIENT].map(async (host) => ({
      name: `${host}.txt`,
      text: (await lab.run(host, 'sh /run/collect.sh')).output.replace(STOCK_COROSYNC, ''),
    })),
  );
  return importConfig(files, { newId: sequentialIds(), targetOs: pair.targetOs }).value.design;
}

/** Adds the spare server to the pool of a design, with an empty disk for each of the devices. */
function withSpare(design, ...devices) {
  const [{ id: poolId, networkId }] = elementsOf(design, 'gluster-pool');
  return adding(
    design,
    { id: SPARE, type: 'server', hostName: SPARE },
    { id: 'spare-address', type: 'address', serverId: SPARE, networkId, ip: '10.77.0.14' },
    { id: 'spare-peer', type: 'gluster-peer', serverId: SPARE, poolId },
    ...devices.map((device, at) => ({ ...pair.elements['disk-n1-vdb'], id: `spare-${at}`, serverId: SPARE, device })),
  );
}

const BRICK_PIDS = '$(cat /run/gluster/vols/gv0/*brick.pid)';
const DAEMON_PIDS = `$(cat /run/gluster/shd/gv0/*.pid) $(ss -Hltnp sport = :24007 | grep -Po -m 1 'pid=\\K[0-9]+')`;

/** Ends processes of a machine as a crash would. */
const crash = (host, pids) =>
  succeed(lab, host, `for pid in ${pids}; do kill -KILL $pid; while [ -e /proc/$pid/exe ]; do sleep 0.1; done; done`);

function apply(current, target, ...words) {
  const replaced = words.flatMap((word) => /^REPLACED=(.*)/.exec(word)?.[1] ?? []);
  const plan = planChange({ design: current, isConfig: false }, target, { replaced });
  expect(plan.error).toBeUndefined();
  return withFolderUntil((folder) => {
    const texts = plan.value.files.map(({ path, content }) => ({ path, text: content, executable: false }));
    writeTextsTo(folder, texts);
    writeFileSync(
      join(folder, 'machines'),
      [...new Set([...servers, SPARE, CLIENT])].map((host) => `${host} ${lab.processOf(host)}\n`).join(''),
    );
    const settings = [`QUORATE_SSH=${SSH}`, `LAB_MACHINES=${folder}/machines`];
    const [variables, options] = [true, false].map((is) => words.filter((word) => word.includes('=') === is));
    return execute('env', [...settings, ...variables, 'timeout', '200', 'bash', join(folder, 'apply.sh'), ...options]);
  });
}

async function expectApplied(current, target, ...words) {
  const { code, output } = await apply(current, target, ...words);
  expect(code, output).toBe(0);
  const differences = findDifferences(
    { design: await collected(), isConfig: true },
    { design: target, isConfig: false },
  );
  expect(differences.filter(({ type }) => /gluster|brick/.test(type))).toEqual([]);
  const [first, ...others] = await Promise.all(
    servers.map((host) => succeed(lab, host, 'gluster volume info gv0 | grep -v ^old.auth.allow | sort')),
  );
  expect(others).toEqual([first, first]);
}

async function expectRefused(current, target, text) {
  const { code, output } = await apply(current, target);
  expect(output).toContain(text);
  expect(code).toBe(1);
}

const mailIn = (host, folder) => succeed(lab, host, `cd ${folder} && find user -type f | sort | xargs sha256sum`);

// Each test starts from the pool that the one before has left.
describe.skipIf(!hasTools('glusterd', 'mkfs.xfs', 'unshare', 'nsenter'))('a plan for a GlusterFS pool', () => {
  let mail;

  beforeAll(async () => {
    const [bundle, later] = [pair, drawn({ form: 'replicate', bricks: 4 })].map(writeConfigs);
    lab = await openLab();
    for (const host of [...servers, SPARE, CLIENT]) {
      await addRunbookHost(lab, host, host === 'n3' || host === SPARE ? later : bundle);
      await lab.put(host, '/run/collect.sh', COLLECT);
      if (host !== CLIENT) await lab.addDisk(host, '/dev/vdb');
    }
    await deploy(bundle, ['n1', 'n2', CLIENT]);
    [bundle, later].forEach(removeFolder);
    await succeed(
      lab,
      CLIENT,
      'for at in {1..12}; do mkdir -p /srv/mail/user/$at/new; echo $at >/srv/mail/user/$at/new/1; done',
    );
    mail = await mailIn(CLIENT, '/srv/mail');
    await lab.put(CLIENT, '/run/writer.sh', WRITER);
    await succeed(lab, CLIENT, ': >/run/failed; bash /run/writer.sh >/dev/null 2>&1 &');
  });

  afterAll(() => lab?.close());

  if (isFull)
    test('adds a third replica, and removes it again in an undo', async () => {
      const brick = {
        ...brickAt(pair, 1),
        id: 'third',
        name: 'Third',
        position: 2,
        serverId: SPARE,
        backingId: 'spare-0',
      };
      const target = patched(adding(withSpare(pair, '/dev/vdb'), brick), { gv0: { setSize: 3 } });
      const applied = await apply(pair, target);
      expect(applied.code, applied.output).toBe(0);
      expect(await gluster(lab, 'volume info gv0')).toContain('1 x 3 = 3');
      expect(await mailIn(SPARE, FIRST)).toBe(mail);
      const undone = await apply(pair, target, '--undo', '--yes');
      expect(undone.code, undone.output).toBe(0);
      expect(await gluster(lab, 'volume info gv0')).toContain('1 x 2 = 2');
      expect(await gluster(lab, 'pool list')).not.toContain(SPARE);
    });

  test('adds an arbiter on a new server, and sets and resets options', async () => {
    await expectApplied(pair, withArbiter);
    expect(await succeed(lab, 'n3', `find ${FIRST}/user -type f -empty | wc -l`)).toBe('12\n');
  });

  test('names a change by hand, and undoes its own', async () => {
    const current = await collected();
    const [volume] = elementsOf(current, 'gluster-volume');
    const extraOptions = [{ name: 'performance.read-ahead', value: 'on' }];
    const target = patchElement(current, volume.id, { pingTimeout: 25, extraOptions });
    const before = await gluster(lab, 'volume info gv0 | sort');
    await gluster(lab, 'volume set gv0 cluster.heal-timeout 300');
    await expectRefused(current, target, 'gv0 on n1: cluster.heal-timeout is "300", but the plan expects none');
    await gluster(lab, 'volume reset gv0 cluster.heal-timeout');
    await expectApplied(current, target);
    expect(await apply(current, target, '--undo', '--yes')).toMatchObject({ code: 0 });
    expect(await gluster(lab, 'volume info gv0 | sort')).toBe(before);
  });

  // A client leaves this mark if it reloads the volume during a write, as it does after some changes of options.
  test('does not refuse a volume for a dirty file that only waits for the self-heal daemon', async () => {
    await succeed(lab, CLIENT, 'echo 1 | dd of=/srv/mail/dirty conv=fsync');
    const mark = `setfattr -n trusted.afr.dirty -v 0x000000020000000000000000 ${FIRST}/dirty`;
    // A pass of the daemon that is still running can remove the mark.
    await until(async () => {
      for (const host of servers) await succeed(lab, host, mark);
      await succeed(lab, CLIENT, 'echo 2 | dd of=/srv/mail/dirty conv=fsync');
      return (await gluster(lab, 'volume heal gv0 info')).includes('/dirty');
    });
    const { code, output } = await apply(withArbiter, patched(withArbiter, { gv0: { pingTimeout: 25 } }), '--check');
    expect(code, output).toBe(0);
    expect(await gluster(lab, 'volume heal gv0 info')).not.toContain('/dirty');
  });

  if (isFull)
    test('replaces a brick, leaves the old one in place, and can be run again', async () => {
      const current = await collected();
      const path = '/data/glusterfs/new/brick';
      const target = await onNewDisk(current, { ...brickAt(current, 1), path }, '/dev/vdc');
      await expectApplied(current, target);
      expect(await mailIn('n2', path)).toBe(mail);
      expect(await mailIn('n2', FIRST)).toBe(mail);
      expect(await apply(current, target)).toMatchObject({ code: 0 });
      expect((await apply(current, target, '--undo', '--yes')).output).toContain(`n2:${path} is in use`);
      await succeed(lab, 'n2', 'grep /data/glusterfs/new /etc/fstab');
    });

  test('replaces the disk of a failed brick after a confirmation', async () => {
    const current = await collected();
    const target = await onNewDisk(current, brickAt(current, 0), '/dev/vdc');
    await succeed(
      lab,
      'n1',
      'kill $(cat /run/gluster/vols/gv0/*brick.pid); while pgrep -x glusterfsd; do sleep 0.1; done',
    );
    await expectRefused(current, target, 'CONFIRM=gv0');
    await expectApplied(current, target, 'CONFIRM=gv0');
    expect(await mailIn('n1', FIRST)).toBe(mail);
    await succeed(lab, 'n1', 'findmnt -S /dev/vdc -M /data/glusterfs/gv0');
  });

  test('brings the old brick back if the swap of its disk fails', async () => {
    const current = await collected();
    const target = await onNewDisk(current, brickAt(current, 2), '/dev/vdc');
    const fstab = await succeed(lab, 'n3', 'cat /etc/fstab');
    await lab.put('n3', '/usr/local/sbin/gluster', FAILING_COMMIT);
    await succeed(lab, 'n3', 'chmod 755 /usr/local/sbin/gluster');
    await expectRefused(current, target, 'reset-brick: failed');
    await succeed(lab, 'n3', 'rm /usr/local/sbin/gluster; findmnt -S /dev/vdc -M /data/glusterfs/gv0');
    const { code, output } = await apply(current, target, '--undo', '--yes');
    expect(code, output).toBe(0);
    expect(await succeed(lab, 'n3', 'cat /etc/fstab')).toBe(fstab);
    await succeed(lab, 'n3', 'findmnt -S /dev/vdb -M /data/glusterfs/gv0');
    expect(await gluster(lab, 'volume status gv0 detail')).not.toMatch(/^Online *: N/m);
  });

  if (isFull)
    test('fills a blank disk that has the name of the failed one', async () => {
      const current = await collected();
      await crash('n3', BRICK_PIDS);
      await succeed(lab, 'n3', 'until umount /data/glusterfs/gv0; do sleep 0.1; done; wipefs --all /dev/vdb');
      await expectApplied(current, current, 'CONFIRM=gv0', 'REPLACED=n3:/dev/vdb');
      expect(await succeed(lab, 'n3', `find ${FIRST}/user -type f -empty | wc -l`)).toBe('12\n');
    });

  test('replaces a dead server, through which the client has mounted the volume', async () => {
    const current = await collected();
    const { id, serverId } = brickAt(current, 0);
    await lab.addDisk(SPARE, '/dev/vdc');
    const fields = { serverId: SPARE, backingId: 'spare-0', path: '/data/glusterfs/spare/brick' };
    const target = without(patched(withSpare(current, '/dev/vdc'), { [id]: fields }), serverId);
    await crash('n1', `${DAEMON_PIDS} ${BRICK_PIDS}`);
    servers = ['n2', 'n3'];
    const { code, output } = await apply(current, target, 'CONFIRM=gv0 open-ports');
    expect(code, output).toBe(0);
    expect(output).toContain('accepted with CONFIRM=open-ports');
    servers.push(SPARE);
    expect(await mailIn(SPARE, fields.path)).toBe(mail);
    for (const host of servers) expect(await succeed(lab, host, 'gluster pool list')).not.toMatch(/n1|Disconnected/);
    expect(await succeed(lab, CLIENT, 'cat /etc/fstab')).not.toContain('n1');
  });

  test('adds a replica set', async () => {
    const current = await collected();
    let target = current;
    for (const { imported: _, ...old } of elementsOf(current, 'brick')) {
      const position = old.position + 3;
      const brick = { ...old, id: `b${position}`, name: `Brick ${position}`, position, path: '/data/second/brick' };
      target = await onNewDisk(target, brick, '/dev/vdd');
    }
    await expectApplied(current, target);
  });

  test('no write has failed or was lost', async () => {
    await succeed(lab, CLIENT, ': >/run/stop; until [ -e /run/stopped ]; do sleep 0.1; done');
    expect(await succeed(lab, CLIENT, 'cat /run/failed')).toBe('');
    await succeed(lab, CLIENT, 'cmp /run/written /srv/mail/log');
    expect(await mailIn(CLIENT, '/srv/mail')).toBe(mail);
  });
});
