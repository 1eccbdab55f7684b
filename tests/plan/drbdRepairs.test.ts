// Plans that replace a server or a disk of a DRBD resource, and other changes to DRBD.
import { describe, expect, test } from 'vitest';
import { patchElement, putElements } from '../../src/core/edits/edit.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { deployedFiles, importDeployed } from '../integration/plan/deployedFiles.ts';
import { designOf } from '../support/designOf.ts';
import { collectedFrom, inOrder, pair, partsOf, planOf, serverOf, tryPlan, withCarolFor } from './repairs.ts';
import { withSecondResource } from './withSecondResource.ts';

const dataDisk = (design, host) => partsOf(design, 'disk', host).find(({ purpose }) => purpose === 'data');
const commandsOf = ({ steps }) => steps.flatMap(({ commands }) => commands).join('\n');
const fileOf = ({ files }, path) => files.find((one) => one.path === path).content;
const storageByHand = ({ steps }) =>
  steps.filter(
    ({ impact, title }) => impact === 'manual' && !/^(Enter a secret|Set up p_web|Remove by hand: Server)/.test(title),
  );

const SIDES = [
  ['a design', () => pair],
  ['the files of the survivor', () => collectedFrom(pair, 'alice')],
];

describe.each(SIDES)('from %s', (_, sideOf) => {
  const current = sideOf();

  test('a blank server of the same name gets the live files, then the data, and joins last', () => {
    const plan = planOf(current, current, 'bob');
    expect(storageByHand(plan)).toEqual([]);
    inOrder(plan, [
      'Check that /dev/vg0/kolab of bob is empty',
      /^Install .*drbd-utils/,
      'Copy the DRBD configuration from alice',
      'Create the DRBD metadata',
      'Synchronize kolab from alice to bob',
      'Remove the fencing constraint',
      'Copy corosync.conf and the keys of kolab from alice',
      'Start bob as a node',
    ]);
    expect(plan.steps.filter(({ impact }) => impact === 'interrupts')).toEqual([]);
    expect(commandsOf(plan)).not.toMatch(/drbdadm primary|mkfs|make_word|make_file|put_file \/etc\/(drbd|corosync)/);
    expect(plan.files.filter(({ path }) => /^hosts\/[^/]+\/etc\/(?:drbd|corosync)/.test(path))).toEqual([]);
    expect(fileOf(plan, 'steps/run.sh')).toMatch(/pack_files .*"\$SECRETS\/drbd_secret"/);
  });

  test('another server takes the place of a dead one, which need not be reachable or healthy', () => {
    const plan = planOf(current, withCarolFor(current, 'bob'));
    expect(storageByHand(plan)).toEqual([]);
    inOrder(plan, [
      'Stop the cluster on bob',
      'Take kolab down on bob',
      'Replace bob with carol in the DRBD resource',
      'Copy the DRBD configuration from alice',
      'Synchronize kolab from alice to carol',
      'Remove bob from the cluster',
      'Change the Pacemaker configuration',
      'Add carol to corosync.conf',
      'Start carol as a node',
    ]);
    expect(fileOf(plan, 'apply.sh')).toContain("HOSTS=(alice bob carol)\nLEAVING='1'");
    const checks = /check_health\(\) \{[^]*?\n\}/.exec(fileOf(plan, 'steps/run.sh'))[0];
    expect(checks).toContain('drbd_has_data kolab');
    expect(checks).not.toMatch(/! on [a-z ]*(bob|carol)/);
    expect(commandsOf(plan)).not.toMatch(/drbdadm primary|mkfs|make_word|make_file/);
  });

  test('a blank disk of the same name is initialized and synchronized, and no file changes', () => {
    const { steps } = planOf(current, current, 'bob:/dev/vg0/kolab');
    expect(steps.map(({ hosts, commands }) => `${hosts}: ${commands[0]}`)).toEqual([
      'bob: drbd_need_blank /dev/vg0/kolab',
      'bob: drbd_initialize kolab/0 /dev/vg0/kolab',
      expect.stringMatching(/^bob: .*drbdadm adjust kolab/),
      'alice: cib_clear p_drbd_kolab',
    ]);
  });

  test('another device is entered on all hosts before it is initialized', () => {
    const plan = planOf(current, patchElement(current, dataDisk(current, 'bob').id, { device: '/dev/sdx' }));
    expect(storageByHand(plan)).toEqual([]);
    const [edit] = inOrder(plan, ['Enter the new disks', 'metadata for kolab on /dev/sdx of bob', 'Synchronize']);
    expect(edit).toMatchObject({
      hosts: ['alice', 'bob'],
      commands: ["drbd_set_host kolab bob 0 disk 'disk /dev/sdx;'", 'install_staged'],
    });
  });
});

test('the survivor is the source even if the design prefers the blank server', () => {
  const plan = planOf(pair, pair, 'alice');
  inOrder(plan, ['Synchronize kolab from bob to alice']);
  expect(commandsOf(plan)).not.toMatch(/drbdadm primary|mkfs/);
  expect(plan.steps.filter(({ impact }) => /interrupts|manual/.test(impact))).toEqual([]);
});

test('a failback to the new server is stated as an interruption', () => {
  const current = patchElement(pair, 'cluster-kolab', { stickiness: 0 });
  const [start] = inOrder(planOf(current, current, 'alice'), ['Start alice as a node']);
  expect(start).toMatchObject({ impact: 'interrupts', restarts: expect.arrayContaining(['p_web', 'p_fs_kolab']) });
});

test('stopping the active server is stated as an interruption', () => {
  const [stop] = inOrder(planOf(pair, withCarolFor(pair, 'alice')), ['Stop the cluster on alice']);
  expect(stop).toMatchObject({ impact: 'interrupts', restarts: expect.arrayContaining(['p_web']) });
});

test('DRBD 9 frees the bitmap of the old node ID', () => {
  const current = patchElement(pair, 'drbd-kolab', { generation: '9' });
  const [edit] = inOrder(planOf(current, withCarolFor(current, 'bob', { nodeId: 5 })), ['Replace bob with carol']);
  expect(edit.commands.slice(-4)).toEqual([
    "drbd_set_host kolab carol '' node-id 'node-id 5;'",
    'install_staged',
    'drbd_forget kolab 1',
    'drbd_reconnect kolab',
  ]);
});

test('DRBD 9 gets the new server in each path of its connections', () => {
  const current = patchElement(pair, 'drbd-kolab', {
    generation: '9',
    networkIds: ['network-replication', 'network-ring'],
  });
  expect(commandsOf(planOf(current, withCarolFor(current, 'bob')))).toContain(
    'drbd_rename kolab 10.2.1.32:7788 10.2.1.33:7788',
  );
});

test.each([
  [['alice:/dev/vg0/kolab', 'bob:/dev/vg0/kolab'], 'No replica of kolab would keep its data'],
  [['alice:/dev/vg0/kolab', 'bob'], 'No replica of kolab would keep its data'],
  [['bob:/dev/sdq'], 'is not in both designs'],
])('replacing %j is refused', (replaced, message) => {
  expect(tryPlan(pair, pair, ...replaced).error.problems[0].message).toContain(message);
});

test('a blank server is refused where the plan cannot join it', () => {
  const dual = designOf('drbd-dual-primary');
  expect(tryPlan(dual, dual, 'bob').error.problems[0].message).toContain('DLM');
  const moved = patchElement(pair, 'drbd-kolab', { port: 7799 });
  expect(tryPlan(pair, moved, 'bob').error.problems[0].message).toContain('two plans');
});

test('a LUN on a new resource is planned', () => {
  const current = designOf('drbd-iscsi');
  const more = withSecondResource(current, '/srv/more');
  const added = Object.values(more.elements).filter(
    ({ id, type }) => !current.elements[id] && !/mount|filesystem/.test(type),
  );
  const [target] = elementsOf(current, 'service').filter(({ rawVolumes }) => rawVolumes);
  const storageId = added.find(({ type }) => type === 'drbd-volume').id;
  const rawVolumes = [...target.rawVolumes, { storageId, lun: 7 }];
  const plan = planOf(current, patchElement(putElements(current, added), target.id, { rawVolumes }));
  expect(plan.steps.filter(({ impact }) => impact === 'interrupts')).toHaveLength(1);
  inOrder(plan, [
    'Create the DRBD metadata',
    'Start the initial synchronization',
    'Change the Pacemaker configuration',
  ]);
});

test('moving a service to a new resource is planned', () => {
  const target = patchElement(withSecondResource(pair, '/srv/more'), 'service-web', { dataPath: '/srv/more/www' });
  const [, move] = inOrder(planOf(pair, target), ['Start the initial synchronization', 'Move the data of']);
  expect(move.impact).toBe('manual');
});

describe('an option of the imported common section', () => {
  const files = deployedFiles(pair);
  for (const host of ['alice', 'bob']) {
    const path = `${host}/etc/drbd.d/global_common.conf`;
    files[path] = files[path].replace('net {', 'net {\n ping-int 5;').replace('detach', 'pass_on');
  }
  const current = importDeployed(files, pair, true);
  const changed = (fields) =>
    planOf(current, patchElement(current, elementsOf(current, 'drbd-resource')[0].id, fields));

  test('is removed by hand, because the resource would still inherit it', () => {
    expect(changed({ pingInt: undefined }).steps).toMatchObject([
      { impact: 'manual', title: 'Remove ping-int from the common section of DRBD by hand' },
    ]);
  });

  test('is overridden in the resource if there is a value to write', () => {
    expect(commandsOf(changed({ pingInt: 8 }))).toContain("drbd_set kolab net ping-int 'ping-int 8;'");
    expect(commandsOf(changed({ onIoError: undefined }))).toContain("'on-io-error detach;'");
  });
});

test('a replaced server that stays in the design is asked to delete its cluster and DRBD files', () => {
  const replaced = withCarolFor(pair, 'bob');
  const parts = [serverOf(pair, 'bob'), ...partsOf(pair, 'address', 'bob')];
  const target = {
    ...replaced,
    elements: { ...replaced.elements, ...Object.fromEntries(parts.map((one) => [one.id, one])) },
  };
  expect(planOf(pair, target).steps.filter(({ title }) => title.startsWith('Delete '))).toMatchObject([
    { title: 'Delete /etc/corosync/corosync.conf by hand', hosts: ['bob'] },
    { title: 'Delete /etc/drbd.d/fence-peer.sh by hand', hosts: ['bob'] },
    { title: 'Delete /etc/drbd.d/kolab.res by hand', hosts: ['bob'] },
  ]);
});
