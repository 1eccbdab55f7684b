import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { textOf } from '#bundle/files/configFragment.ts';
import { patchElement } from '#core/edits/edit.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { openLab, until } from '../hosts/lab.ts';
import { change, extend } from '../rules/designs.ts';
import { withCopy } from '../sites/designs.ts';
import { designOf } from '../support/designOf.ts';
import { stepsIn } from '../support/runbookText.ts';
import { hasTools } from './hasTools.ts';

const ADDRESSES = { alice: '192.0.2.31', bob: '192.0.2.32', stranger: '192.0.2.99' };
const pair = designOf('drbd-single-primary');
const failure = (text) => ({ code: 1, output: expect.stringContaining(text) });
const SYSTEMCTL = readFileSync(new URL('../hosts/systemctl.sh', import.meta.url), 'utf8');

let lab;

/** Runs the steps of a script on alice. Only these steps run, so the earlier scripts need not have. */
async function runSteps(design, script, title, environment = '') {
  const files = generator.configs(engine.analyze(design));
  const fileOf = (path) => textOf(files.find((file) => file.path === path).lines);
  for (const { path, lines } of files.filter((file) => /^hosts\/\w+\/(addresses|gluster-prepare\.sh)$/.test(file.path)))
    await lab.put('alice', `/bundle/${path}`, textOf(lines));
  for (const [at, part] of fileOf('runbook/lib.sh')
    .match(/[^]{1,50000}/g)
    .entries())
    await lab.put('alice', `/bundle/runbook/part${at}`, part);
  const steps = stepsIn(fileOf(`runbook/${script}`)).filter((step) => title.test(step.title));
  expect(steps).not.toEqual([]);
  const head = `cd /bundle/runbook; cat part* >lib.sh; rm part*; set -euo pipefail; . ./lib.sh; DESIGN=pair ${environment}`;
  return lab.run('alice', `${head}\n${steps.map(({ code }) => code).join('\n')}\n[ "$PROBLEMS" -eq 0 ]`);
}

describe.skipIf(!hasTools('unshare', 'nsenter', 'nft', 'losetup', 'mkfs.xfs', 'vgcreate'))('on real kernels', () => {
  beforeAll(async () => {
    lab = await openLab();
    for (const [name, ip] of Object.entries(ADDRESSES))
      await lab.add(name, ip, '127.0.0.1 localhost\n192.0.2.99 app.example.org\n');
    await lab.put('alice', '/usr/local/sbin/systemctl', SYSTEMCTL);
    await lab.run('alice', 'chmod 755 /usr/local/sbin/systemctl');
  });
  afterAll(() => lab.close());

  describe('a host without a firewall', () => {
    const PORTS = [22, 25, 2222, 3306, 8080];
    const openPorts = (design, environment) => runSteps(design, '20-network-firewall.sh', /Open ports/, environment);
    const verify = (design) => runSteps(design, '80-verify.sh', /ports/);
    const reachedFrom = async (host) => {
      const tries = PORTS.map((port) => `(timeout 1 bash -c ': </dev/tcp/192.0.2.31/${port}' && echo ${port}) &`);
      const { output } = await lab.run(host, `exec 2>/dev/null; ${tries.join(' ')} wait`);
      return PORTS.filter((port) => output.split('\n').includes(String(port)));
    };
    const withBox = (address) => {
      const box = { id: 'box', type: 'box', name: 'App', icon: 'none', address, callsIds: ['service-database'] };
      return { ...pair, elements: { ...pair.elements, box } };
    };

    beforeAll(async () => {
      const listen = `import socket, time\nheld = [socket.create_server(("", port), backlog=500) for port in ${JSON.stringify(PORTS)}]\ntime.sleep(9999)`;
      await lab.run('alice', `/usr/bin/python3 -c '${listen}' >/dev/null 2>&1 &`);
      await lab.run('alice', `nft 'add table inet theirs; add chain inet theirs rules'`);
      await until(async () => (await reachedFrom('stranger')).length === PORTS.length);
    });

    test('fails the verification before its ports are restricted', async () => {
      expect(await verify(pair)).toEqual(failure('no firewall restricts the ports'));
    });

    test('closes the database to a host that does not depend on it, and no other port', async () => {
      expect(await openPorts(pair)).toMatchObject({ code: 0 });
      expect(await reachedFrom('stranger')).toEqual([22, 25, 2222, 8080]);
      expect(await reachedFrom('bob')).toEqual(PORTS);
      expect(await reachedFrom('alice')).toEqual(PORTS);
      expect((await lab.run('alice', 'nft list tables')).output).toBe('table inet theirs\ntable inet quorate\n');
      expect(await verify(pair)).toMatchObject({ code: 0 });
    });

    test('restores the rules with the command of its unit', async () => {
      await lab.run('alice', 'nft delete table inet quorate');
      expect((await verify(pair)).code).toBe(1);
      await lab.run('alice', `sed -n 's/^ExecStart=//p' /etc/systemd/system/quorate-ports.service | sh`);
      expect(await reachedFrom('stranger')).not.toContain(3306);
    });

    test.each(['192.0.2.96/28', 'app.example.org'])('admits a box at %s until it is removed', async (address) => {
      await openPorts(withBox(address));
      expect(await reachedFrom('stranger')).toContain(3306);
      await openPorts(pair);
      expect((await verify(pair)).output).toContain('removed: nft allowed ip saddr 192.0.2.9');
      expect(await reachedFrom('stranger')).not.toContain(3306);
    });

    test('stops for a client whose name does not resolve', async () => {
      expect(await openPorts(withBox('nowhere.example.org'))).toEqual(failure('cannot resolve nowhere.example.org'));
    });

    test('never closes a port of SSH', async () => {
      const greedy = patchElement(pair, 'service-database', { ports: ['1-9000'] });
      await openPorts(greedy, "\nsshd() { echo 'port 2222'; }");
      expect(await reachedFrom('stranger')).toEqual([22, 25, 2222]);
    });

    test('closes the database that an operator would start by hand after a site takeover', async () => {
      const onLvm = withCopy('drbd-single-primary', (builder) =>
        builder.patch({ [builder.newest('drbd-volume')]: { volumeGroup: 'vg_kolab' } }),
      )();
      const { serverId } = Object.values(onLvm.elements).find(({ type }) => type === 'drbd-remote-copy');
      const renamed = patchElement(onLvm, 'server-alice', { hostName: 'dave' });
      const recovery = patchElement(renamed, serverId, { hostName: 'alice' });
      expect(await openPorts(recovery)).toMatchObject({ code: 0 });
      expect(await verify(recovery)).toMatchObject({ code: 0 });
      expect(await reachedFrom('stranger')).toEqual([22, 25, 2222, 8080]);
      expect(await reachedFrom('bob')).toEqual(PORTS);
    });

    test('has no table if its ports are filtered elsewhere', async () => {
      const elsewhere = patchElement(pair, 'server-alice', { portFilter: 'elsewhere' });
      expect(await openPorts(elsewhere)).toMatchObject({ code: 0 });
      expect(await reachedFrom('stranger')).toEqual(PORTS);
      expect((await lab.run('alice', 'nft list tables; ls /etc/quorate')).output).toBe('table inet theirs\n');
      expect(await verify(elsewhere)).toMatchObject({ code: 0 });
    });
  });

  describe('a virtual IP address', () => {
    const id = 'floating-address-192-0-2-10';
    const entered = patchElement(pair, id, { valueOrigins: { ip: 'entered' } });
    const probe = (design, script, environment) => runSteps(design, script, /192\.0\.2\.10 is free/, environment);
    const whileOn = async (host, action) => {
      await lab.run(host, 'ip address add 192.0.2.10/16 dev eth0');
      const result = await action();
      await lab.run(host, 'ip address delete 192.0.2.10/16 dev eth0');
      return result;
    };

    test.each(['40-cluster.sh', '60-resources.sh'])(
      'stops %s if a machine has it, although that ignores ping',
      async (script) => {
        await lab.run('stranger', 'echo 1 >/proc/sys/net/ipv4/icmp_echo_ignore_all');
        expect(await whileOn('stranger', () => probe(entered, script))).toEqual(failure('192.0.2.10 is in use'));
      },
    );

    test.each(['alice', 'bob'])('may already run on %s', async (host) => {
      expect(await whileOn(host, () => probe(entered, '40-cluster.sh'))).toMatchObject({ code: 0 });
    });

    test('that is an example needs a confirmation, which does not replace the probe', async () => {
      expect(await probe(pair, '40-cluster.sh')).toEqual(failure('CONFIRM=192.0.2.10'));
      expect(await probe(pair, '40-cluster.sh', 'CONFIRM=192.0.2.10')).toMatchObject({ code: 0 });
      const taken = await whileOn('stranger', () => probe(pair, '40-cluster.sh', 'CONFIRM=192.0.2.10'));
      expect(taken).toEqual(failure('192.0.2.10 is in use'));
    });
  });

  describe('a confirmed brick disk', () => {
    const format = () =>
      runSteps(designOf('glusterfs'), '30-storage.sh', /Create xfs/, 'HOST=gluster1 CONFIRM=/dev/vdb');
    beforeAll(() => lab.addDisk('alice', '/dev/vdb'));

    test.each(['mkfs.ext4 -q /dev/vdb', 'mkfs.xfs -q /dev/vdb', 'printf SBD_SBD_ | dd of=/dev/vdb conv=notrunc'])(
      'is not used after %s',
      async (fill) => {
        const sum = () => lab.run('alice', 'head -c 1M /dev/vdb | cksum');
        await lab.run('alice', fill);
        const before = await sum();
        expect(await format()).toEqual(failure('/dev/vdb is not empty'));
        expect(await sum()).toEqual(before);
        await lab.run('alice', 'wipefs -aq /dev/vdb; dd if=/dev/zero of=/dev/vdb bs=1M count=1 conv=notrunc');
      },
    );

    test('is formatted once if it is empty', async () => {
      expect(await format()).toMatchObject({ code: 0 });
      expect(await format()).toEqual({ code: 0, output: expect.stringContaining('nothing left to do') });
    });
  });

  const guestOn = (storageId) => ({ rawVolumes: [{ storageId }], liveMigration: false });
  const WWID = '360014050000000000000000000000b00';
  const wholeLun = change(() => designOf('san-guests'), {
    'lun-guests': { volumeGroup: '' },
    'guest-web': guestOn('lun-guests'),
    'guest-mail': null,
    'guest-erp': null,
  });
  const wholeDisk = extend(wholeLun, (builder) => builder.dataDisk('server-kvm1', '/dev/vdx'));

  test.each([
    ['/dev/mapper/guests', wholeLun, 'kvm3'],
    [`/dev/disk/by-id/dm-uuid-part1-mpath-${WWID}`, wholeLun, 'kvm1'],
    [`/dev/disk/by-id/scsi-${WWID}-part2`, wholeLun, 'kvm2'],
    ['/dev/vdx', change(wholeDisk, { 'guest-web': { ...guestOn('disk-kvm1-vdx'), standbyIds: [] } }), 'kvm1'],
  ])('the volume group of a guest on %s is hidden from the host', async (device, design, host) => {
    const files = generator.configs(engine.analyze(design()));
    const filter = files.find(({ path }) => path === `hosts/${host}/etc/lvm/lvmlocal.conf`);
    const groups = async () => (await lab.run('bob', 'vgs --noheadings -o vg_name 2>&1')).output;
    await lab.run('bob', 'mkdir -p /dev/disk/by-id; rm -f /etc/lvm/lvmlocal.conf');
    await lab.addDisk('bob', device, 16);
    await lab.run('bob', `vgcreate of_guest ${device}`);
    expect(await groups()).toContain('of_guest');
    await lab.put('bob', '/etc/lvm/lvmlocal.conf', textOf(filter.lines));
    expect(await groups()).not.toContain('of_guest');
    await lab.run('bob', `wipefs -aq ${device}`);
  });
});
