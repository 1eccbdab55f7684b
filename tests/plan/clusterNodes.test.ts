// Plans that add a cluster node or change corosync.conf, and the faults that they accept.
import { describe, expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { deployedFiles, importDeployed } from '../integration/plan/deployedFiles.ts';
import { designOf } from '../support/designOf.ts';
import { inOrder, pair, planOf, tryPlan, withThirdNode } from './repairs.ts';

const imported = importDeployed(deployedFiles(pair), pair, true);
const patchFirst = (design, type, fields) => patchElement(design, elementsOf(design, type)[0].id, fields);

test.each([
  ['a design', pair],
  ['an import', imported],
])('a node without a replica is added to %s after its packages, fence device and bans', (_, current) => {
  const plan = planOf(current, withThirdNode(current));
  const [, push, list, , start] = inOrder(plan, [
    /^Install .*pacemaker/,
    'Change the Pacemaker configuration',
    'Add carol to corosync.conf',
    'Copy corosync.conf and the keys',
    'Start carol as a node',
  ]);
  expect(plan.steps.filter(({ impact }) => /manual|interrupts/.test(impact)).map(({ title }) => title)).toEqual([
    expect.stringContaining('Enter a secret'),
  ]);
  for (const id of ['fence_carol', 'location-p_drbd_kolab-clone-carol--INFINITY', 'location-g_kolab-carol--INFINITY'])
    expect(push.explanation).toContain(`adds ${id}`);
  expect(list).toMatchObject({ impact: 'degraded', hosts: ['alice', 'bob'] });
  expect(list.commands).toContain('corosync_edit quorum two_node');
  // The imported file sets wait_for_all itself, and keeps it.
  expect(list.commands.includes('corosync_edit quorum wait_for_all')).toBe(current === pair);
  expect(start.commands[0]).toBe('corosync_join 3');
});

test.each([
  ['a design closes its ports', pair, /^restrict_ports 2224\/tcp$/, /^need_firewall_for/],
  ['an import needs a firewall', imported, /^need_firewall_for .*2224\/tcp/, /^restrict_ports/],
])('a node that is added to %s', (_, current, wanted, unwanted) => {
  const { steps } = planOf(current, withThirdNode(current));
  const commandsOn = (host) => steps.flatMap(({ hosts, commands }) => (hosts.includes(host) ? commands : []));
  expect(commandsOn('carol')).toContainEqual(expect.stringMatching(wanted));
  expect(commandsOn('carol')).not.toContainEqual(expect.stringMatching(unwanted));
  expect(commandsOn('alice')).not.toContainEqual(expect.stringMatching(/^(need_firewall_for|restrict_ports)/));
});

test('a blank node that replaces one of an import needs a firewall', () => {
  const commands = planOf(imported, imported, 'bob').steps.flatMap((step) => step.commands);
  expect(commands).toContainEqual(expect.stringMatching(/^need_firewall_for .*7788\/tcp/));
});

test.each([
  ['nas', 'kolab1'],
  ['glusterfs', 'kolab2'],
  ['groupware', 'alice'],
])('a blank node of %s mounts its network filesystems before it joins', (id, host) => {
  const design = designOf(id);
  const [, start] = inOrder(planOf(design, design, host), [/^Mount /, `Start ${host} as a node`]);
  expect(start.hosts).toEqual([host]);
});

test('a blank node is neither told to create shared storage again nor given a new secret', () => {
  const design = designOf('san');
  const titles = planOf(design, design, 'kolab1').steps.map(({ title }) => title);
  expect(titles).toContain('Copy the shared secrets from kolab2');
  expect(titles.filter((title) => /Create (a secret|the volume group|xfs)/.test(title))).toEqual([]);
});

describe('an imported cluster with the transport udpu', () => {
  const oneLink = patchFirst(pair, 'cluster', { encryption: 'off', ringNetworkIds: ['network-ring'] });
  const files = Object.entries(deployedFiles(oneLink)).map(([path, text]) => [path, text.replace('knet', 'udpu')]);
  const current = importDeployed(Object.fromEntries(files), oneLink, true);
  const ringNetworkIds = [
    ...elementsOf(current, 'cluster')[0].ringNetworkIds,
    ...elementsOf(current, 'drbd-resource')[0].networkIds,
  ];

  test('gets no second link', () => {
    const { error } = tryPlan(current, patchFirst(current, 'cluster', { ringNetworkIds }));
    expect(error.problems[0].message).toContain('transport udpu, which supports only one link');
  });

  test('is stopped on all nodes to change to knet', () => {
    const plan = planOf(current, patchFirst(current, 'cluster', { ringNetworkIds, extraCorosyncOptions: [] }));
    const [stop] = inOrder(plan, ['on all nodes to change its transport']);
    expect(stop.diff).toMatch(/^-\s*transport: udpu/m);
    expect(plan.steps.flatMap(({ commands }) => commands).join()).not.toContain('corosync_edit');
  });
});

test('a change of wait_for_all asks for a restart', () => {
  const three = withThirdNode(pair);
  const current = importDeployed(deployedFiles(three), three, true);
  const plan = planOf(current, patchFirst(current, 'cluster', { waitForAll: 'on' }));
  const [edit, restart] = inOrder(plan, ['Change corosync.conf', 'Restart Corosync']);
  expect(edit.explanation).toContain('until Corosync is restarted');
  expect(restart.impact).toBe('manual');
});

test('the health check exempts the resources that the plan changes, and no others', () => {
  const testOf = (target) =>
    /'?cib_is_healthy[\w ]*/.exec(planOf(pair, target).files.find(({ path }) => path === 'steps/run.sh').content)[0];
  expect(testOf(patchElement(pair, 'fence-bob', { ip: '10.3.1.99' }))).toBe("'cib_is_healthy fence_bob");
  expect(testOf(patchFirst(pair, 'cluster', { stickiness: 500 }))).toBe('cib_is_healthy ');
});
