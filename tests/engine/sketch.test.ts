import { describe, expect, test } from 'vitest';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { planOf } from '../plan/planning.ts';
import { designOf } from '../support/designOf.ts';
import { startEditor } from '../support/editor.ts';
import { everyNth, sample } from '../support/full.ts';

const nameOf = (editor, id) => editor.design.elements[id]?.name;
const containerOf = (editor, name) => nameOf(editor, engine.nesting(editor.design).containerOf(editor.find(name).id));
const dependenciesOf = (editor, name) => (editor.find(name).callsIds ?? []).map((id) => nameOf(editor, id));
const arrows = (editor) =>
  editor.all('arrow').map(({ fromId, toId }) => [fromId, toId].map((id) => nameOf(editor, id)));

function withServices(...roles) {
  const editor = startEditor();
  for (const role of roles) editor.drop(`service-${role}`, editor.drop('server').name);
  return editor;
}

describe('lines', () => {
  test('a link between two services is a dependency, and moves nothing', () => {
    const editor = withServices('web', 'imap');
    const { serverId } = editor.find('Web');
    editor.link('Web', 'IMAP');
    expect(dependenciesOf(editor, 'Web')).toEqual(['IMAP']);
    expect(editor.find('Web')).toMatchObject({ serverId });
    expect(editor.whyNotLink('Web', 'IMAP')).toBe('Web already depends on IMAP.');
  });

  test('a server stands for its service, and between servers the user chooses', () => {
    const editor = withServices('haproxy', 'web');
    expect(editor.choices('alice', 'bob')).toEqual(['Make HAProxy depend on Web', 'Add an arrow from alice to bob']);
    editor.link('HAProxy', 'bob');
    expect(dependenciesOf(editor, 'HAProxy')).toEqual(['Web']);
  });

  test.each([
    ['box-users', 'box-firewall', 'dependency'],
    ['box-none', 'box-cloud', 'arrow'],
    ['box-database', 'box-backup', 'arrow'],
    ['box-firewall', 'box-users', 'arrow'],
    ['frame', 'site', 'arrow'],
    ['server', 'server', 'arrow'],
    ['filer', 'box-backup', 'arrow'],
  ])('%s linked to %s gives a(n) %s', (from, to, meaning) => {
    const editor = startEditor();
    const [a, b] = [from, to].map((item) => {
      editor.drop(item);
      return editor.all(item.replace(/-.*/, '')).at(-1).name;
    });
    editor.link(a, b);
    expect([dependenciesOf(editor, a), arrows(editor)]).toEqual(meaning === 'arrow' ? [[], [[a, b]]] : [[b], []]);
  });

  test('a dependency and a plain arrow can be changed into each other', () => {
    const editor = withServices('web');
    const { id } = editor.drop('box-database');
    editor.link('Web', 'Managed database');
    editor.act('Web', `plain-needs-${id}`);
    expect([dependenciesOf(editor, 'Web'), arrows(editor)]).toEqual([[], [['Web', 'Managed database']]]);
    editor.act('', `depend-${editor.find('Web').id}-${id}`);
    expect([dependenciesOf(editor, 'Web'), arrows(editor)]).toEqual([['Managed database'], []]);
  });

  test('the arrows of a drawing become dependencies in one step, on the tier instead of its members', () => {
    const editor = startEditor();
    for (const item of ['box-none', 'box-none', 'box-none', 'box-database', 'box-backup']) editor.drop(item);
    for (const pair of ['Box>Box 2', 'Box>Box 3', 'Box 2>Managed database', 'Managed database>Backup'])
      editor.link(...pair.split('>'));
    editor.drop('tier', 'Box 2');
    editor.move('Box 3', 'Box tier');
    editor.act('Box', 'depend-onward');
    expect(['Box', 'Box 2'].map((name) => dependenciesOf(editor, name))).toEqual([['Box tier'], ['Managed database']]);
    expect(arrows(editor)).toEqual([['Managed database', 'Backup']]);
  });

  test('an arrow goes with either end, and is copied with both', () => {
    const editor = startEditor();
    editor.drop('frame');
    editor.drop('box-none', 'Frame');
    editor.drop('box-cloud', 'Frame');
    editor.link('Box', 'Cloud');
    editor.duplicate('Frame');
    expect(arrows(editor)).toEqual([
      ['Box', 'Cloud'],
      ['Box 2', 'Cloud 2'],
    ]);
    editor.remove('Cloud');
    expect(arrows(editor)).toEqual([['Box 2', 'Cloud 2']]);
  });
});

test('a box that becomes a server keeps its frame, arrows and dependencies', () => {
  const editor = withServices('ldap');
  editor.drop('frame');
  editor.drop('box-database', 'Frame');
  editor.drop('box-backup');
  editor.drop('box-users');
  editor.link('Users', 'Managed database');
  editor.link('Managed database', 'LDAP');
  editor.link('Managed database', 'Backup');
  editor.act('Managed database', 'to-server');
  const [server, service] = [editor.all('server').at(-1), editor.all('service').at(-1)];
  expect(server).toMatchObject({ hostName: 'managed-database', frameId: editor.find('Frame').id });
  expect(service).toMatchObject({ serverId: server.id, role: 'database', callsIds: [editor.find('LDAP').id] });
  expect(editor.find('Users').callsIds).toEqual([service.id]);
  expect(editor.all('arrow')).toMatchObject([{ fromId: server.id }]);
  expect(editor.all('box')).toHaveLength(2);
});

describe('frames', () => {
  test('nest, refuse a cycle, and leave their contents to the outer frame', () => {
    const editor = startEditor();
    editor.drop('frame');
    editor.drop('frame', 'Frame');
    editor.drop('server', 'Frame 2');
    expect(containerOf(editor, 'alice')).toBe('Frame 2');
    expect(editor.whyNotMove('Frame', 'Frame 2')).toBe('Frame 2 is inside Frame.');
    editor.remove('Frame 2');
    expect(containerOf(editor, 'alice')).toBe('Frame');
    editor.move('alice');
    expect(containerOf(editor, 'alice')).toBeUndefined();
  });

  test('a node takes its cluster into a frame, and a new cluster stays in the frame of its node', () => {
    const editor = startEditor(designOf('postgresql-drbd'));
    editor.drop('frame');
    editor.move('alice', 'Frame');
    expect([containerOf(editor, 'alice'), containerOf(editor, 'postgres')]).toEqual(['postgres', 'Frame']);
    const { name } = editor.drop('server', 'Frame');
    editor.drop('cluster', name);
    expect(containerOf(editor, editor.all('cluster').at(-1).name)).toBe('Frame');
  });

  test('what a frame holds follows it into a site and out again', () => {
    const editor = startEditor();
    editor.drop('frame');
    editor.drop('server', 'Frame');
    const site = editor.drop('site');
    editor.move('Frame', site.name);
    expect(editor.find('alice').siteId).toBe(site.id);
    editor.move('Frame');
    expect(editor.find('alice').siteId).toBeUndefined();
    editor.move('alice', site.name);
    expect(containerOf(editor, 'alice')).toBe(site.name);
  });
});

describe('tiers', () => {
  test('one action adds a member with its server, and the dependencies move to the tier', () => {
    const editor = withServices('haproxy', 'web', 'database');
    editor.link('HAProxy', 'Web');
    editor.link('Web', 'Database');
    editor.act('Web', 'grow-tier');
    editor.act('Web tier', 'grow-tier');
    expect(editor.find('Web tier').memberIds.map((id) => nameOf(editor, id))).toEqual(['Web', 'Web #2', 'Web #3']);
    expect(['HAProxy', 'Web tier', 'Web', 'Web #3'].map((name) => dependenciesOf(editor, name))).toEqual([
      ['Web tier'],
      ['Database'],
      [],
      [],
    ]);
    expect(['bob', 'bob2', 'bob3'].map((name) => containerOf(editor, name))).toEqual(Array(3).fill('Web tier'));
  });

  test('a link to a filer gives all members the same directory, and a later member gets it too', () => {
    const editor = startEditor();
    editor.drop('tier');
    editor.drop('service-web', 'Tier');
    editor.drop('server', 'Web tier');
    editor.drop('filer');
    expect(editor.choices('Web tier', 'NAS')).toEqual([]);
    editor.link('Web tier', 'NAS');
    editor.drop('service-web', 'Web tier');
    expect(new Set(editor.all('service').map(({ dataPath }) => dataPath)).size).toBe(1);
    expect(editor.all('export')).toMatchObject([{ clientIds: editor.all('server').map(({ id }) => id) }]);
    expect(editor.all('mount')).toHaveLength(3);
    expect(editor.errors()).toEqual([]);
  });

  test('a database replica gets a disk of its own', () => {
    const editor = startEditor();
    editor.drop('server');
    editor.drop('disk-data', 'alice');
    editor.drop('service-database', 'Data Disk');
    editor.act('alice', 'grow-tier');
    expect(new Set(editor.all('mount').map(({ sourceId }) => sourceId)).size).toBe(2);
    expect(editor.errors()).toEqual([]);
  });

  test('a link between two services of the same software offers a tier first', () => {
    const editor = withServices('ldap', 'ldap');
    expect(editor.choices('LDAP', 'LDAP 2')).toEqual(['Make a tier of LDAP and LDAP 2', 'Make LDAP depend on LDAP 2']);
  });

  test('members in two regions keep their frames and their own dependencies', () => {
    const editor = startEditor();
    editor.drop('frame');
    editor.drop('box-none', 'Frame');
    editor.drop('box-database', 'Frame');
    editor.drop('box-users');
    editor.link('Users', 'Box');
    editor.link('Box', 'Managed database');
    editor.duplicate('Frame');
    editor.drop('tier');
    editor.move('Box', 'Tier');
    editor.move('Box 2', 'Box tier');
    expect(['Users', 'Box tier', 'Box', 'Box 2'].map((name) => dependenciesOf(editor, name))).toEqual([
      ['Box tier'],
      [],
      ['Managed database'],
      ['Managed database 2'],
    ]);
    expect(['Box', 'Box 2', 'Box tier'].map((name) => containerOf(editor, name))).toEqual([
      'Frame',
      'Frame 2',
      undefined,
    ]);
  });

  test('a member with other dependencies does not take on those of the tier', () => {
    const editor = startEditor(designOf('web-application'));
    editor.drop('box-database');
    editor.drop('service-web', editor.drop('server').name);
    editor.link('Web', 'Managed database');
    editor.move('Web', 'Web tier');
    expect(['Web tier', 'Web 1', 'Web'].map((name) => dependenciesOf(editor, name))).toEqual([
      [],
      ['PostgreSQL'],
      ['Managed database'],
    ]);
  });

  test('the label of an arrow stays on the dependency, also when its target becomes a tier', () => {
    const editor = startEditor();
    const [from, to] = [editor.drop('box-none'), editor.drop('box-cloud')];
    editor.link('Box', 'Cloud');
    editor.fill('', 'name', 'HTTPS 443');
    editor.act('HTTPS 443', `depend-${from.id}-${to.id}`);
    editor.act('Cloud', 'grow-tier');
    const { cards, arrows: inDocs } = engine.draw(engine.analyze(editor.design));
    expect(cards.links).toMatchObject([{ meaning: 'dependency', label: ['HTTPS 443'] }]);
    expect(inDocs).toMatchObject([{ meaning: 'dependency', label: 'HTTPS 443' }]);
  });

  test('deleting a tier or leaving it loses no dependency', () => {
    const editor = startEditor(designOf('web-application'));
    editor.move('web3');
    expect(dependenciesOf(editor, 'Web 3')).toEqual(['PostgreSQL']);
    editor.remove('Web tier');
    expect(dependenciesOf(editor, 'Load balancers')).toEqual(['Web 1', 'Web 2']);
    expect(dependenciesOf(editor, 'Web 1')).toEqual(['PostgreSQL']);
  });
});

test.each(sample(['groupware', 'san-fabrics', 'ha-nfs'], everyNth(3, 2)))(
  'boxes, frames and arrows change no result of %s',
  (id) => {
    const plain = designOf(id);
    const editor = startEditor(plain);
    editor.drop('frame');
    editor.drop('box-firewall', 'Frame');
    const roots = engine.nesting(plain).roots.filter(({ form }) => form !== 'chip');
    const box = editor.find('Firewall');
    let count = 0;
    const apply = (design, verdict) => verdict.edit(design, (type) => `${type}-x${(count += 1)}`);
    let drawn = Object.keys(plain.elements).reduce(
      (now, to) => apply(now, engine.arrowVerdict(now, box.id, to)),
      editor.design,
    );
    for (const root of roots) drawn = apply(drawn, engine.dropVerdict(drawn, { move: root.id }, box.frameId));
    const results = (design) => {
      const analysis = engine.analyze(design);
      return {
        findings: analysis.findings.map(({ ruleId, elementId, message }) => [ruleId, elementId, message]),
        files: generator.configs(analysis).map(({ path, lines }) => [path, lines.map(({ text }) => text)]),
        report: analyzeResilience(analysis, 1),
      };
    };
    expect(results(drawn)).toEqual(results(plain));
    expect(planOf(plain, drawn).steps).toEqual([]);
    expect(engine.load(printDesign(drawn))).toEqual({ ok: true, value: drawn });
  },
);
