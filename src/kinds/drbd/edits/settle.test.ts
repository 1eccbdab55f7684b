import { expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { startEditor, type TestEditor } from '#tests/support/editor.ts';

/** The one-way template's cluster, with a third server. */
function clusterOfThree(): TestEditor {
  const design = engine.fromTemplate('drbd-single-primary');
  if (!design) throw new Error('There is no such template.');
  const editor = startEditor(design);
  const [cluster] = editor.all('cluster');
  editor.drop('server', cluster?.name);
  return editor;
}

const clusterOf = (editor: TestEditor): string => editor.all('cluster')[0]?.name ?? '';
const reactorFindings = (editor: TestEditor): string[] =>
  engine.analyze(editor.design).findings.flatMap(({ ruleId }) => (ruleId.startsWith('drbd/reactor') ? ruleId : []));

test('switching a cluster to drbd-reactor applies its DRBD settings in the same step', () => {
  const editor = clusterOfThree();
  editor.act(clusterOf(editor), 'change-manager');
  expect(editor.all('drbd-resource')).toMatchObject([
    { fencing: 'dont-care', quorum: 'majority', onNoQuorum: 'io-error' },
  ]);
  expect(reactorFindings(editor)).toEqual([expect.stringMatching(/^drbd\/reactor-needs-three-servers/)]);
});

test('the tiebreaker is offered on the cluster, and leaves nothing to fix', () => {
  const editor = clusterOfThree();
  const cluster = clusterOf(editor);
  editor.act(cluster, 'change-manager');
  const [offer] = editor.actionIds(cluster).filter((id) => id.startsWith('add-tie-breaker-'));
  editor.act(cluster, offer ?? 'none');
  expect(editor.all<{ role: string }>('drbd-replica').map(({ role }) => role)).toContain('tie-breaker');
  expect(reactorFindings(editor)).toEqual([]);
});

test('switching back to Pacemaker restores the fencing policy', () => {
  const editor = clusterOfThree();
  editor.act(clusterOf(editor), 'change-manager');
  editor.act(clusterOf(editor), 'change-manager');
  expect(editor.all('drbd-resource')).toMatchObject([{ fencing: 'resource-and-stonith', quorum: 'off' }]);
});

test('a third node under Pacemaker brings quorum with suspended writes, and I/O errors can still be chosen', () => {
  const editor = clusterOfThree();
  const cluster = clusterOf(editor);
  editor.act(cluster, editor.actionIds(cluster).find((id) => id.startsWith('add-tie-breaker-')) ?? 'none');
  expect(editor.all('drbd-resource')).toMatchObject([{ quorum: 'majority', onNoQuorum: 'suspend-io' }]);
  const set = (design, field, value) => engine.fieldVerdict(design, 'drbd-kolab', field, value).edit(design, () => '');
  const chosen = set(set(editor.design, 'onNoQuorum', 'io-error'), 'port', 7790);
  expect(chosen.elements['drbd-kolab']).toMatchObject({ onNoQuorum: 'io-error', port: 7790 });
});

test('a resource that is new in a cluster of drbd-reactor is not set up for Pacemaker', () => {
  const editor = clusterOfThree();
  editor.act(clusterOf(editor), 'change-manager');
  const servers = editor.all('server').slice(0, 2);
  const disks = servers.map(({ name }) => editor.drop('disk-data', name).id);
  const verdict = engine.connectVerdict(editor.design, disks[0] ?? '', disks[1] ?? '');
  if (!verdict.ok) throw new Error(verdict.why);
  let count = 0;
  const after = startEditor(verdict.edit(editor.design, (type) => `${type}-x${(count += 1)}`));
  expect(after.all('drbd-resource')).toMatchObject([
    { fencing: 'dont-care' },
    { fencing: 'dont-care', quorum: 'majority', onNoQuorum: 'io-error' },
  ]);
});

test.each(['dragged', 'chosen in its field'])(
  'the primary and all contents follow the preferred server of a mount that is %s',
  (how) => {
    const editor = startEditor(engine.fromTemplate('drbd-single-primary'));
    const errors = editor.errors();
    if (how === 'dragged') editor.move('/srv/kolab', 'bob');
    else editor.fill('/srv/kolab', 'serverId', editor.find('bob').id);
    const primary = editor
      .all<{ role: string; serverId: string }>('drbd-replica')
      .filter(({ role }) => role === 'primary');
    expect(primary).toMatchObject([{ serverId: editor.find('bob').id }]);
    expect(editor.all('service')).toMatchObject(editor.all('service').map(() => ({ serverId: editor.find('bob').id })));
    expect(editor.errors()).toEqual(errors);
  },
);

const rolesOf = (editor: TestEditor): string[] =>
  editor.all<{ role: string }>('drbd-replica').map(({ name, role }) => `${name}: ${role}`);

test('the Mode field promotes both replicas for dual-primary', () => {
  const editor = startEditor(engine.fromTemplate('drbd-single-primary'));
  const resource = editor.all('drbd-resource')[0]!;
  const verdict = engine.fieldVerdict(editor.design, resource.id, 'mode', 'dual-primary');
  if (!verdict.ok) throw new Error(verdict.why);
  const dual = startEditor(verdict.edit(editor.design, (type) => type));
  expect(rolesOf(dual)).toEqual(['kolab on alice: primary', 'kolab on bob: primary']);
  expect(dual.errors().join()).not.toContain('drbd/dual-primary-with-one-primary');
  expect(dual.errors().join()).toContain('drbd/dual-primary-with-local-filesystem');
});

test.each(['alice', 'bob'])('single-primary keeps the server with the mount as the primary: %s', (server) => {
  const editor = startEditor();
  for (let count = 0; count < 2; count += 1) editor.drop('disk-data', editor.drop('server').name);
  editor.link(`vdb on ${server}`, `vdb on ${server === 'alice' ? 'bob' : 'alice'}`);
  editor.act('r0', 'mount');
  const other = editor.all('server').find(({ name }) => name !== server)!;
  editor.act('r0', `make-primary-${other.id}`);
  editor.fill(editor.all('mount')[0]!.name, 'serverId', other.id);
  const before = rolesOf(editor);
  expect(before).toEqual([`r0 on ${server}: secondary`, `r0 on ${other.name}: primary`]);
  editor.fill('r0', 'mode', 'dual-primary');
  editor.fill('r0', 'mode', 'single-primary');
  expect(rolesOf(editor)).toEqual(before);
  editor.fill('r0', 'mode', 'dual-primary');
  editor.fill('r0', 'mode', 'single-primary');
  expect(rolesOf(editor)).toEqual(before);
});
