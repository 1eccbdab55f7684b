import { describe, expect, test } from 'vitest';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import type { Design } from '../../src/core/model/design.ts';
import { completeFix } from '../../src/core/rules/fixDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { planEntry } from '../../src/hosts/planEntry.ts';
import { trialDesign } from '../support/caseDesigns.ts';
import { startEditor } from '../support/editor.ts';
import { sampleRuns } from '../support/full.ts';
import { applied, offeredGestures } from '../support/offeredGestures.ts';

const errorsOf = (design: Design) => engine.analyze(design).findings.filter(({ severity }) => severity === 'error');
const networksOf = (design: Design) => startEditor(design).all('network');
const ringsOf = (design: Design) =>
  startEditor(design)
    .all('cluster')[0]
    .ringNetworkIds.map((id) => design.elements[id].name);

const ONE_NETWORK = 'Hostname,IP address,Data disk (GB)\nalice,10.20.0.21,2000\nbob,10.20.0.22,2000';
const TWO_NETWORKS =
  'Hostname,IP address,Replication IP,Data disk (GB)\nalice,10.20.0.21,10.30.0.21,2000\nbob,10.20.0.22,10.30.0.22,2000';

function pasted(text: string) {
  const [design, newId] = [engine.newDesign('Hosts'), sequentialIds({})];
  return startEditor(planEntry(engine, design, [{ text }], newId).edit(design, newId));
}

function replicated(editor) {
  const [first, second] = editor.all('disk').filter(({ purpose }) => purpose === 'data');
  return startEditor(applied(editor.design, engine.connectVerdict(editor.design, first.id, second.id)));
}

function mountedPair() {
  const editor = startEditor();
  for (let count = 0; count < 2; count += 1) editor.drop('disk-data', editor.drop('server').name);
  const pair = replicated(editor);
  pair.act('r0', 'mount');
  return pair;
}

test.each([
  [ONE_NETWORK, ['client']],
  [TWO_NETWORKS, ['replication', 'client']],
])('an NFS export of servers from a spreadsheet uses their networks', (sheet, rings) => {
  const { design } = replicated(pasted(sheet));
  const step = offeredGestures(design, 'drop').find(({ label }) => label === 'Mount r0/0 and export it over NFS');
  const after = applied(design, step);
  expect(networksOf(after)).toHaveLength(rings.length);
  expect(ringsOf(after)).toEqual(rings);
  expect(errorsOf(after)).toEqual([]);
});

/** These gestures ask for a network. Each iSCSI fabric needs its own subnet, or the paths would not be independent. */
const ADDS_NETWORK = /^Add a network$|to a new network$|\bSAN\b/;

test.each([
  ['one network', () => pasted(ONE_NETWORK)],
  ['two networks', () => pasted(TWO_NETWORKS)],
  ['one network and DRBD', () => replicated(pasted(ONE_NETWORK))],
  ['two networks and DRBD', () => replicated(pasted(TWO_NETWORKS))],
])('no gesture makes up a network for real servers with %s', (_, start) => {
  const { design } = start();
  const gestures = (['drop', 'move', 'link', 'action', 'fix'] as const).flatMap((sort) =>
    offeredGestures(design, sort, sampleRuns(1_000, 300)),
  );
  const inventing = gestures.filter(
    (one) => !ADDS_NETWORK.test(one.label) && networksOf(applied(design, one)).length > networksOf(design).length,
  );
  expect(gestures.length).toBeGreaterThan(100);
  expect(inventing.map(({ label }) => label)).toEqual([]);
  const networkErrors = gestures
    .filter(({ label }) => /cluster|replicat|gluster|filer|NFS|virtual IP/i.test(label))
    .flatMap((one) => errorsOf(applied(design, one)).map(({ ruleId }) => `${one.label}: ${ruleId}`))
    .filter((text) => /\/.*(?:network|ring|address|subnet|reach)[\w-]*$/.test(text));
  expect(networkErrors).toEqual([]);
});

test('a cluster around a sketched pair uses its replication network as a ring', () => {
  const editor = mountedPair();
  editor.drop('cluster', 'alice');
  expect(ringsOf(editor.design)).toEqual(['replication', 'client']);
  expect(editor.errors()).toEqual([]);
});

test('a mounted pair switches to dual-primary from its menu, and one fix completes the change', () => {
  const editor = mountedPair();
  for (const name of ['r0', 'r0 on bob']) expect(editor.actionIds(name)).toContain('make-dual-primary');
  editor.act('r0', 'make-dual-primary');
  const runChecks = (design: Design) => engine.analyze(design).findings;
  const finding = runChecks(editor.design).find(({ fix }) => fix?.label.startsWith('Use GFS2'));
  const { design } = completeFix(editor.design, finding, { runChecks, newId: sequentialIds(editor.design.elements) });
  const fixed = startEditor(design);
  expect(fixed.all('cluster')).toMatchObject([{ noQuorumPolicy: 'freeze' }]);
  expect(fixed.all('mount')).toMatchObject([{ standbyIds: [] }, { standbyIds: [] }]);
  // A second link is hardware, which no fix can add.
  expect(fixed.errors()).toEqual([expect.stringContaining('drbd/dual-primary-single-path')]);
});

test.each([
  [2, 2, 2],
  [3, 3, 3],
  [4, 3, 3],
  [5, 3, 3],
  [6, 6, 3],
])('a volume on a pool of %i servers gets %i bricks in sets of %i', (count, bricks, setSize) => {
  const editor = startEditor();
  editor.drop('gluster-volume');
  editor.remove('gv0');
  for (let at = 0; at < count; at += 1) editor.drop('server', 'GlusterFS');
  editor.drop('gluster-volume', 'GlusterFS');
  expect(new Set(editor.all('brick').map(({ serverId }) => serverId)).size).toBe(bricks);
  expect(editor.all('gluster-volume')).toMatchObject([{ setSize }]);
  expect(editor.all('disk').filter(({ purpose }) => purpose === 'data')).toHaveLength(count);
  expect(errorsOf(editor.design).map(({ ruleId }) => ruleId)).toEqual(
    count < 3 ? ['gluster/replica-2-without-arbiter'] : [],
  );
});

describe('drops on the pool of a hyperconverged design', () => {
  test('a volume gets a brick on each server', () => {
    const editor = startEditor(trialDesign('ovirt'));
    editor.drop('gluster-volume', 'GlusterFS');
    const volume = editor.find('gv0');
    expect(volume).toMatchObject({ form: 'replicate', setSize: 3 });
    expect(editor.all('brick').filter(({ volumeId }) => volumeId === volume.id)).toHaveLength(3);
    expect(errorsOf(editor.design)).toEqual([]);
  });

  test('a cluster consists of the servers, and uses their networks', () => {
    const editor = startEditor(trialDesign('ovirt'));
    editor.drop('cluster', 'GlusterFS');
    expect(editor.all('member').map(({ name }) => name)).toEqual(['gluster1', 'gluster2', 'gluster3']);
    expect(ringsOf(editor.design).toSorted()).toEqual(['ovirtmgmt', 'storage']);
    expect(errorsOf(editor.design)).toEqual([]);
  });
});
