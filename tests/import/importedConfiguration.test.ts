import { describe, expect, test } from 'vitest';
import * as api from '../../src/api/index.ts';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { describeDifference, findDifferences } from '../../src/engine/findDifferences.ts';
import { keptValuesOf, removeSourceText } from '../../src/engine/keptValues.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { bundleText } from '../field/inspect.ts';
import { elementsOf } from './findingsOf.ts';
import { editedFiles } from './editedFiles.ts';
import { completed, importedCluster, importFiles } from './runningCluster.ts';

const edited = (...edits: [string, string][]) => importedCluster({ 'crm.txt': edits });
const added = (statement: string): [string, string] => ['property ', `${statement}\nproperty `];
const STANDBY: [string, string] = ['node 2: elm', 'node 2: elm attributes standby=on'];
const SLOW: [string, string] = ['systemd:mariadb', 'systemd:mariadb op start timeout=1800 op stop timeout=15min'];
const DATED = added('location at_night g_db rule -inf: date spec hours=0-5');

function serversOfDb(design: Design, ...fail: string[]): string[] {
  const { placements } = simulateDesign(design, {
    fail: fail.map((name) => elementsOf(design, 'server').find((one) => one.name === name).id),
  });
  return placements.find(({ name }) => name === 'db')!.serverIds.map((id) => design.elements[id]!.name);
}

const differences = (a: Design, b: Design) =>
  findDifferences({ design: a, isConfig: false }, { design: b, isConfig: true }).map((one) =>
    describeDifference(one, ['A', 'B']),
  );

describe('the simulation of an imported cluster', () => {
  test('a correct cluster fails over, without a caveat', () => {
    expect(serversOfDb(importedCluster(), 'oak')).toEqual(['elm']);
    expect(simulateDesign(importedCluster(), {}).caveats).toEqual([]);
  });

  test('a group that cannot start is reported once', () => {
    const { events } = simulateDesign(edited(STANDBY, ['node 1: oak', 'node 1: oak attributes standby=on']), {});
    expect(events.filter(({ message }) => message.endsWith(' down.'))).toHaveLength(1);
  });

  test.each<[string, [string, string][]]>([
    ['a peer in standby', [STANDBY]],
    ['a peer in maintenance', [['node 2: elm', 'node 2: elm attributes maintenance=true']]],
    ['a leftover ban', [added('location cli-ban-g_db-on-elm g_db role=Started -inf: elm')]],
    [
      'a leftover constraint of DRBD',
      [added('location drbd-fence-by-handler-r0 ms_data rule $role=Master -inf: #uname ne oak')],
    ],
    [
      'a rule on a node attribute',
      [['node 1: oak', 'node 1: oak attributes db=1'], added('location needs g_db rule -inf: not_defined db')],
    ],
    ['an unmanaged group', [['fs vip db', 'fs vip db meta is-managed=false']]],
  ])('%s prevents the failover, and is a difference', (_, edits) => {
    const design = edited(...edits);
    expect(serversOfDb(design)).toEqual(['oak']);
    expect(serversOfDb(design, 'oak')).toEqual([]);
    expect(differences(importedCluster(), design)).not.toEqual([]);
  });

  test('removing a leftover constraint restores the failover', () => {
    const design = edited(added('location cli-ban-g_db-on-elm g_db -inf: elm'));
    const finding = engine.analyze(design).findings.find(({ ruleId }) => ruleId === 'cluster/leftover-constraint')!;
    expect(
      serversOfDb(
        finding.alternatives![0]!.edit(design, () => 'unused'),
        'oak',
      ),
    ).toEqual(['elm']);
  });

  test('a statement that is not simulated is named with its line, if a service depends on it', () => {
    const design = edited(DATED);
    const message = 'The location rule with a date or nested conditions at_night is not simulated.';
    expect(simulateDesign(design, {}).caveats).toMatchObject([{ message, origin: { file: 'crm.txt', line: 15 } }]);
    expect(analyzeResilience(engine.analyze(design), 1).warnings.join()).toContain(message);
    expect(api.analyze(design, { order: 1 }).caveats).toEqual(api.simulate(design).caveats);
    expect(simulateDesign(edited(added('alert mail "/usr/bin/true"')), {}).caveats).toEqual([]);
  });
});

test('the default stickiness of pcs config is read when the line ends with its id', () => {
  const text =
    'Cluster Name: c\nPacemaker Nodes:\n oak elm\n\nResources Defaults:\n  Meta Attrs: defaults\n    resource-stickiness=200 (id: defaults-stickiness)\n';
  expect(elementsOf(importFiles({ 'pcs.txt': text }).design, 'cluster')[0].stickiness).toBe(200);
});

test('a changed timeout is a difference', () => {
  expect(differences(edited(SLOW), edited([SLOW[0], SLOW[1].replace('1800', '60')]))).toEqual([
    'Cluster forest: The start operation of db is "timeout 1800 s" in A and "timeout 60 s" in B.',
  ]);
});

describe('the bundle of an imported cluster', () => {
  const cibOf = (design: Design) => bundleText(design, /cib\.xml/);

  test('keeps ids, timeouts, scores and the order of a group, and the runbook uses these ids', () => {
    const design = completed(edited(SLOW, added('location cli-prefer-g_db g_db inf: oak')));
    const cib = cibOf(design);
    expect([...cib.matchAll(/<primitive id="(\w+)"/g)].map((match) => match[1])).toEqual([
      'data',
      'fs',
      'vip',
      'db',
      'fence_oak',
      'fence_elm',
    ]);
    expect(cib).toContain('name="start" interval="0s" timeout="1800"');
    expect(cib).toContain('<rsc_location id="cli-prefer-g_db" rsc="g_db" node="oak" score="INFINITY"/>');
    expect(cib).not.toMatch(/hunter2|REMOVED|CHANGE_ME(?!_)/);
    expect(cib).toMatch(/name="passw(or)?d" value="CHANGE_ME_fence_\w+"/);
    const runbook = bundleText(design, /\.sh$/);
    expect(runbook).toContain('placed db runs');
    expect(runbook).not.toMatch(/p_(fs|drbd|ip)_/);
  });

  test('has the edits since the import', () => {
    let design = completed(edited(SLOW));
    const [address, mount, service] = ['floating-address', 'mount', 'service'].map(
      (type) => elementsOf(design, type)[0],
    );
    design = patchElement(design, address.id, { ip: '192.0.2.77' });
    for (const { id, serverId, standbyIds } of [mount, service])
      design = patchElement(design, id, { serverId: standbyIds[0], standbyIds: [serverId] });
    expect(cibOf(design)).toMatch(/id="vip-instance_attributes-ip" name="ip" value="192.0.2.77"/);
    expect(cibOf(design).match(/<rsc_location[^>]*rsc="g_db"[^>]*>/g)).toEqual([
      expect.stringContaining('node="elm" score="100"'),
    ]);
    expect(cibOf(design)).toContain('timeout="1800"');
    expect(serversOfDb(design)).toEqual(['elm']);
  });

  test('adds a new service after the imported resources, and drops a deleted one', () => {
    let design = completed(importedCluster());
    const [{ imported: _, ...service }] = elementsOf(design, 'service');
    const web = { ...service, id: 'web', name: 'web', role: 'custom', unit: 'web', order: 1000 };
    design = { ...design, elements: { ...design.elements, web } };
    expect(cibOf(design)).toMatch(/<rsc_colocation [^>]*rsc="p_custom_web" with-rsc="g_db" score="INFINITY"/);
    expect(cibOf(design)).toMatch(/<rsc_order [^>]*first="g_db" then="p_custom_web"/);
    expect(cibOf(design)).not.toMatch(/<rsc_order [^>]*first="p_custom_web" then="g_db"/);
    const { [service.id]: _deleted, ...elements } = design.elements;
    expect(cibOf({ ...design, elements })).not.toContain('<primitive id="db"');
  });

  test('fences a renamed host under its new name', () => {
    const design = completed(importedCluster());
    const oak = elementsOf(design, 'server').find(({ name }) => name === 'oak');
    const cib = cibOf(patchElement(design, oak.id, { hostName: 'ash' }));
    expect(cib).toContain('name="pcmk_host_list" value="ash"');
    expect(cib).not.toMatch(/(value|node|uname)="oak"/);
  });

  test('puts a new mount of a data directory into the group, before its service', () => {
    let design = completed(edited(['directory="/srv/db"', 'directory="/var/lib/mysql"']));
    design = patchElement(design, elementsOf(design, 'mount')[0].id, { path: '/srv/db' });
    design = patchElement(design, elementsOf(design, 'service')[0].id, { dataPath: '/srv/db' });
    const group = /<group id="g_db">[^]*<\/group>/.exec(cibOf(design))![0];
    expect([...group.matchAll(/<primitive id="\S+" [^>]*type="(\w+)"/g)].map((match) => match[1])).toEqual([
      'Filesystem',
      'IPaddr2',
      'Filesystem',
      'mariadb',
    ]);
    expect(cibOf(design).match(/<rsc_order /g)).toHaveLength(1);
  });

  test('still allows the standby server of an opt-in cluster after the preference has changed', () => {
    const allowed = ['g_db 0: elm', 'ms_data 0: oak', 'ms_data 0: elm']
      .map((words, at) => `location allowed${at} ${words}`)
      .join('\n');
    const design = edited(['property ', `${allowed}\nproperty symmetric-cluster=false `]);
    expect(serversOfDb(patchElement(design, elementsOf(design, 'service')[0].id, { preference: 500 }), 'oak')).toEqual([
      'elm',
    ]);
  });

  test('keeps imported text as text, and refuses an id that is not a name', () => {
    expect(cibOf(completed(edited(['node 1: oak', `node 1: oak attributes note='"><x $(id)'`])))).toContain(
      'value="&quot;&gt;&lt;x $(id)"',
    );
    expect(() => cibOf(completed(edited(added(`primitive '$(id)' ocf:pacemaker:remote`))))).toThrow(/\$\(id\)/);
  });

  test('is the generated one after the imported configuration is discarded', () => {
    const design = completed(edited(DATED));
    const action = engine
      .actions(design, elementsOf(design, 'cluster')[0].id)
      .find(({ id }) => id === 'discard-imported')!;
    const cib = cibOf(action.edit(design, () => 'unused'));
    expect(cib).toContain('id="p_fs_');
    expect(cib).not.toContain('at_night');
  });

  test('makes a removed password of a service a secret of the bundle, and is not loaded with a placeholder', () => {
    const design = completed(edited(added('primitive job Dummy params password=Made-up-word')));
    expect(cibOf(design)).toContain('value="CHANGE_ME_job_password_1"');
    expect(bundleText(design, /^secrets\/README/)).toContain('job_password_1');
    expect(bundleText(design, /pcs-setup/)).toMatch(/grep -q "CHANGE"_ME[^]*exit 1[^]*cib-push/);
  });

  test('is refused if a removed secret has no field', () => {
    const design = completed(edited(['node 1: oak', 'node 1: oak attributes ipmi_password=hunter3']));
    expect(() => cibOf(design)).toThrow(/removed a secret from oak/);
  });

  test('is refused if a statement cannot be written from the imported text', () => {
    expect(() => cibOf(completed(edited(DATED)))).toThrow(/crm.txt:15 cannot be written.*cibadmin -Q/);
  });
});

test('a replaced value leaves the design with the source lines', () => {
  let design = edited(added('primitive job Dummy params state=Made-up-word'));
  expect(keptValuesOf(design).map(({ text }) => text)).toContain('state=Made-up-word');
  design = patchElement(design, elementsOf(design, 'service').find(({ name }) => name === 'job').id, {
    parameters: [],
  });
  expect(JSON.stringify(removeSourceText(design))).not.toContain('Made-up-word');
});

test('the API imports, analyzes and compares', () => {
  const filesOf = (edits = {}) => Object.entries(editedFiles(edits)).map(([path, content]) => ({ path, content }));
  const { design, secrets } = api.importFiles(filesOf());
  expect(secrets).not.toEqual([]);
  expect(api.analyze(design, { order: 1 }).services).toMatchObject([{ name: 'db' }]);
  expect(api.diff(design, filesOf())).toEqual({ differences: [], caveats: [] });
  expect(api.diff(design, filesOf({ 'crm.txt': [['fstype=xfs', 'fstype=jfs']] })).caveats).toEqual([
    { place: expect.stringMatching(/^crm\.txt:\d+$/), message: expect.stringContaining('jfs') },
  ]);
  expect(api.diff(design, filesOf({ 'crm.txt': [STANDBY] })).differences).toMatchObject([
    { fieldLabel: 'The standby mode of elm', second: 'on' },
  ]);
  expect(() => api.importFiles([{ path: 'r0.res', content: 'resource r0 {' }])).toThrow(api.QuorateError);
});
