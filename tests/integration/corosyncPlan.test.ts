// The steps of a plan on running Corosync daemons. Pacemaker does not run, so apply.sh and its health checks are left out.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { patchElement, putElements, removeElements } from '../../src/core/edits/edit.ts';
import { engine } from '../../src/engine/engine.ts';
import { QuorumDevice } from '../../src/kinds/cluster/index.ts';
import { planChange } from '../../src/plan/planChange.ts';
import { openCorosyncCluster } from '../hosts/corosyncCluster.ts';
import { emptyBuilder } from '../support/builder.ts';
import { writeTextsTo } from '../support/writeBundle.ts';
import { hasTools } from './hasTools.ts';

const root = mkdtempSync(join(tmpdir(), 'quorate-plan-'));
afterAll(() => rmSync(root, { recursive: true }));

/** A pair with a quorum device, and a network for a second link. */
function withDevice() {
  const build = emptyBuilder();
  const rings = [1, 2].map((at) => build.network(`ring${at}`, `10.2.${at}.0/24`, 'cluster'));
  const [alice, bob, serverId] = ['alice', 'bob', 'witness'].map((host, at) =>
    build.server(host, Object.fromEntries(rings.map((ring, which) => [ring, `10.2.${which + 1}.${31 + at}`]))),
  );
  build.cluster({
    clusterName: 'kolab',
    serverIds: [alice, bob],
    ringNetworkIds: rings.slice(0, 1),
    fenceIps: ['10.3.1.1', '10.3.1.2'],
  });
  build.add(QuorumDevice, 'device', 'qnetd', { clusterId: 'cluster-kolab', serverId, algorithm: 'ffsplit' });
  return putElements(engine.newDesign('Rings'), build.elements);
}

/** A cluster of these servers, out of alice, bob and carol. */
function clusterOf(...hosts) {
  const build = emptyBuilder();
  const ring = build.network('ring', '10.2.1.0/24', 'cluster');
  for (const [at, host] of ['alice', 'bob', 'carol'].entries()) build.server(host, { [ring]: `10.2.1.${31 + at}` });
  build.cluster({
    clusterName: 'kolab',
    serverIds: hosts.map((host) => `server-${host}`),
    ringNetworkIds: [ring],
    fenceIps: hosts.map((_, at) => `10.3.1.${at + 1}`),
  });
  return putElements(engine.newDesign('Nodes'), build.elements);
}

/** systemctl for corosync-qdevice, in the process namespace of one host. */
const SYSTEMCTL = `#!/bin/sh
case "$*" in
  is-enabled*) [ ! -e /run/disabled ] ;;
  is-active*) corosync-qdevice-tool -s >/dev/null 2>&1 ;;
  disable*) : >/run/disabled ;;
  enable*) rm -f /run/disabled; corosync-qdevice ;;
  stop*) kill "$(pgrep -o -f '^corosync-qdevice( -f)?$')"; while corosync-qdevice-tool -s >/dev/null 2>&1; do sleep 0.1; done ;;
esac
`;

/** Runs the steps about Corosync on the members, or undoes them. */
async function run(cluster, current, target, mode = 'apply') {
  const { steps, files } = planChange({ design: current, isConfig: false }, target).value;
  const folder = mkdtempSync(join(root, 'plan-'));
  const texts = files.map(({ path, content, executable }) => ({ path, text: content, executable }));
  writeTextsTo(folder, [...texts, { path: 'bin/systemctl', text: SYSTEMCTL, executable: true }]);
  const own = steps.flatMap(({ title, hosts, impact }, at) =>
    /^(?!Install|Import|Copy|Delete).*corosync|Corosync link|^Remove .* from the cluster/.test(title)
      ? { hosts, impact, number: at + 1 }
      : [],
  );
  for (const { hosts, number } of mode === 'undo' ? own.toReversed() : own) {
    for (const host of hosts.filter((name) => name !== 'witness')) {
      const call = (action) =>
        `PATH=${folder}/bin:$PATH QUORATE_STATE=/run/quorate bash ${folder}/steps/run.sh ${action} ${number} 2>&1`;
      const { code, output } = await cluster.run(
        `server-${host}`,
        mode === 'undo' ? call('undo') : `${call('run')} && ${call('check')}`,
      );
      if (code !== 0) throw new Error(`step ${number} on ${host}: ${output}`);
    }
  }
  return own.map(({ impact }) => impact);
}

const TOOLS = ['corosync', 'corosync-qdevice', 'corosync-qnetd', 'certutil', 'unshare', 'nsenter', 'pgrep', 'ip'];

test.skipIf(!hasTools(...TOOLS))('a link and a quorum device are added and removed while Corosync runs', async () => {
  const start = withDevice();
  const alone = removeElements(engine.catalog, start, ['device']);
  const linked = patchElement(alone, 'cluster-kolab', {
    token: 5000,
    ringNetworkIds: ['network-ring1', 'network-ring2'],
  });
  const cluster = await openCorosyncCluster(start);
  const SOON = { timeout: 120_000 };
  const status = () => cluster.status('server-bob');
  const links = async () => (await cluster.run('server-alice', 'corosync-cfgtool -s')).output;
  const WITH_DEVICE = { quorate: true, votes: 3, expected: 3 };
  const TWO_NODES = { quorate: true, votes: 2, needed: 1, flags: expect.arrayContaining(['2Node']) };
  try {
    await cluster.startDevice();
    for (const member of ['server-alice', 'server-bob']) await cluster.start(member);
    await expect.poll(status, SOON).toMatchObject(WITH_DEVICE);

    expect(await run(cluster, start, alone)).toEqual(['none', 'none', 'none']);
    await expect.poll(status, SOON).toMatchObject(TWO_NODES);

    expect(await run(cluster, alone, linked)).toEqual(['none', 'none']);
    await expect.poll(links, SOON).toMatch(/LINK ID 1 [^]*10\.2\.2\.31[^]*nodeid: +2:\s+connected/);
    await expect.poll(() => cluster.setting('server-bob', 'runtime.config.totem.token'), SOON).toBe('5000');
    await run(cluster, alone, linked, 'undo');
    await expect.poll(links, SOON).not.toContain('LINK ID 1');

    await run(cluster, alone, linked);
    await cluster.cable('server-bob', 'network-ring1', 'down');
    await expect.poll(links, SOON).toContain('disconnected');
    await expect(run(cluster, linked, alone)).rejects.toThrow('link 0 of alice is not connected to all nodes');
    expect(await links()).toContain('LINK ID 1');
    await cluster.cable('server-bob', 'network-ring1', 'up');
    await run(cluster, linked, alone);
    await expect.poll(links, SOON).not.toContain('LINK ID 1');

    expect(await run(cluster, alone, start)).toContain('degraded');
    await expect.poll(status, SOON).toMatchObject(WITH_DEVICE);
  } finally {
    await cluster.close();
  }
});

test.skipIf(!hasTools(...TOOLS))(
  'the survivor keeps the quorum while a node is replaced and a third one is added',
  async () => {
    const [start, replaced, three] = [
      clusterOf('alice', 'bob'),
      clusterOf('alice', 'carol'),
      clusterOf('alice', 'carol', 'bob'),
    ];
    const cluster = await openCorosyncCluster(start);
    const SOON = { timeout: 120_000 };
    const status = () => cluster.status('server-alice');
    const join = async (host) => {
      const { output } = await cluster.run(
        'server-alice',
        'tar -C /etc/corosync -cf - corosync.conf authkey | base64 -w 0',
      );
      await cluster.run(`server-${host}`, `echo ${output.trim()} | base64 -d | tar -C /etc/corosync -xf -`);
      await cluster.start(`server-${host}`);
    };
    try {
      for (const member of ['server-alice', 'server-bob']) await cluster.start(member);
      await expect.poll(status, SOON).toMatchObject({ quorate: true, votes: 2 });
      await expect(run(cluster, start, replaced)).rejects.toThrow('is still a member');
      await cluster.crash('server-bob');
      await expect.poll(status, SOON).toMatchObject({ quorate: true, votes: 1 });

      expect(await run(cluster, start, replaced)).toEqual(['none', 'degraded']);
      expect(await status()).toMatchObject({ quorate: true, votes: 1, expected: 2 });
      await join('carol');
      await expect.poll(status, SOON).toMatchObject({ quorate: true, votes: 2, needed: 1 });

      expect(await run(cluster, replaced, three)).toEqual(['degraded']);
      await expect.poll(status, SOON).toMatchObject({ quorate: true, votes: 2, expected: 3, needed: 2 });
      await join('bob');
      await expect.poll(status, SOON).toMatchObject({ quorate: true, votes: 3 });
    } finally {
      await cluster.close();
    }
  },
);
