import { expect, test } from 'vitest';
import { allow, type Verdict } from '../../src/core/edits/verdict.ts';
import { engine } from '../../src/engine/engine.ts';
import { startEditor, type TestEditor } from '../support/editor.ts';
import { applied, offeredGestures } from '../support/offeredGestures.ts';

function effectsOf({ design }: TestEditor, verdict: Verdict) {
  if (!verdict.ok) throw new Error(verdict.why);
  return engine.describeEdit(design, applied(design, verdict), verdict);
}

const dropping = (editor: TestEditor, item: string, target?: string) =>
  effectsOf(editor, engine.dropVerdict(editor.design, { new: item }, target && editor.find(target).id));
const typing = (editor: TestEditor, name: string, field: string, value: unknown) =>
  effectsOf(editor, engine.fieldVerdict(editor.design, editor.find(name).id, field, value));
const kolab = () => startEditor(engine.fromTemplate('drbd-single-primary'));

test('a plain edit has a plain message', () => {
  const editor = kolab();
  const items = ['server', 'network', 'site', 'rack', 'frame', 'box-none', 'power-feed'];
  expect(items.map((item) => dropping(editor, item).text).join('')).toBe('');
  expect(dropping(editor, 'disk-data', 'bob').text).toBe('');
  editor.fill('192.0.2.31', 'ip', '192.0.2.77');
  expect(typing(editor, '192.0.2.77', 'ip', '192.0.2.78')).toEqual({ text: '', warning: '', details: [] });
});

test('additions that the label does not mention are summarized, and listed in the details', () => {
  const editor = startEditor();
  for (let count = 0; count < 2; count += 1) editor.drop('disk-data', editor.drop('server').name);
  editor.link('vdb on alice', 'vdb on bob');
  editor.act('r0', 'mount');
  const { label, edit } = engine
    .actions(editor.design, editor.find('/srv/r0').id)
    .find((one) => /virtual IP/.test(one.label));
  const { text, details } = effectsOf(editor, allow(label, edit));
  expect(text).toBe('Also added: Cluster 1, the network client, 2 fence devices and 2 addresses.');
  expect(details).toContain('Added address 192.0.2.32 on bob');
  expect(details).toHaveLength(6);
});

test('a replaced value is named if it was entered, imported or of unknown origin, but not if it was an example', () => {
  const editor = kolab();
  const change = (one = editor) => typing(one, 'replication', 'cidr', '10.9.9.0/24').text;
  expect(change()).toBe('');
  const { valueOrigins: _, ...old } = editor.find('10.1.1.32');
  const expected = 'Changed the IP address of bob from 10.1.1.32 to 10.9.9.32.';
  for (const marks of [{}, { valueOrigins: { ip: 'entered' } }, { imported: { file: 'r0.res', line: 1, text: '' } }]) {
    const elements = { ...editor.design.elements, [old.id]: { ...old, ...marks } };
    expect(change(startEditor({ ...editor.design, elements }))).toBe(expected);
  }
});

test('a long list of values is cut short', () => {
  const { text, details } = typing(kolab(), '/srv/kolab', 'path', '/var/mail');
  expect(text).toBe('Changed the data directory of LDAP from /srv/kolab/ldap to /var/mail/ldap and 4 more values.');
  expect(details).toHaveLength(5);
});

test('a deletion is named once, and a membership is not', () => {
  const editor = kolab();
  const warningOf = (label: string) =>
    effectsOf(
      editor,
      allow(label, (current) => engine.remove(current, ['member-bob', 'fence-bob'])),
    ).warning;
  expect(warningOf('Move bob')).toBe('Also deletes: fence_bob.');
  expect(warningOf('Move bob and delete fence_bob')).toBe('');
});

// The menu and the keyboard use these labels as they are.
test.each(engine.templates)('the label of every move in $title names what it deletes', (template) => {
  const editor = startEditor(engine.startFrom(template));
  const moves = offeredGestures(editor.design, 'move');
  expect(moves.length).toBeGreaterThan(0);
  expect(moves.filter((move) => effectsOf(editor, move).warning.includes('deletes')).map(({ label }) => label)).toEqual(
    [],
  );
});
