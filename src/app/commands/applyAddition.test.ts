import { expect, onTestFinished, test } from 'vitest';
import { DRAWN } from '#tests/diagrams/drawnDesigns.ts';
import { startEditor, type TestEditor } from '#tests/support/editor.ts';
import type { ElementId } from '#core/model/element.ts';
import { engine } from '#engine/engine.ts';
import { connectEngine } from '../state/connectEngine.ts';
import { setDiagramStyle } from '../state/diagramStyle.ts';
import { currentDesign, openDesign, select, useEditor } from '../state/store.ts';
import { applyAddition } from './applyAddition.ts';

connectEngine();

/** Selects an element and runs an action from its menu. Returns the names of the elements that are then selected. */
function choose(editor: TestEditor, elementId: ElementId, label: RegExp): string[] {
  openDesign(editor.design, 'design-1');
  select([elementId]);
  const action = engine.actions(editor.design, elementId).find((one) => label.test(one.label));
  if (action) applyAddition({ ok: true, label: action.label, edit: action.edit });
  const { selection, history } = useEditor.getState();
  return selection.map((id) => history.present.elements[id]?.name ?? '');
}

test('what is added is selected; a cluster that takes a server in stays selected', () => {
  const editor = startEditor();
  const cluster = editor.drop('cluster');
  editor.drop('server', cluster.name);
  editor.drop('server', cluster.name);
  const server = editor.drop('server');
  expect(choose(editor, cluster.id, /^Add a server/)).toEqual(['server-4']);
  expect(choose(editor, cluster.id, new RegExp(`^Take in ${server.name}`))).toEqual([cluster.name]);
});

test.each([
  ['drbd-resource', 'Data Disk', 'r0'],
  ['mount', 'Data Disk', '/srv/vdb'],
  ['service-imap', 'alice', 'IMAP'],
  ['filer', undefined, 'NAS'],
  ['cluster', undefined, 'Cluster 1'],
])('a new %s is selected, and not what is added with it', (item, target, name) => {
  const editor = startEditor();
  for (const server of ['alice', 'bob']) {
    editor.drop('server');
    editor.drop('disk-data', server);
  }
  openDesign(editor.design, 'design-1');
  const verdict = engine.dropVerdict(editor.design, { new: item }, target && editor.find(target).id);
  expect(verdict).toMatchObject({ ok: true });
  applyAddition(verdict);
  const { selection, history } = useEditor.getState();
  expect(selection.map((id) => history.present.elements[id]?.name)).toEqual([name]);
});

test('the docs style shows a dropped network, but not the networks and fence devices that come with other edits', () => {
  setDiagramStyle('docs');
  onTestFinished(() => setDiagramStyle('workbench'));
  const idOf = (type: string) => Object.values(currentDesign().elements).findLast((one) => one.type === type)!.id;
  const drop = (item: string, targetId?: ElementId) =>
    expect(applyAddition(engine.dropVerdict(currentDesign(), { new: item }, targetId))).toBe(true);
  const hidden = () => engine.hiddenLayers(currentDesign(), 'docs');
  openDesign(engine.newDesign('Drawn'), 'design-1');
  drop('cluster');
  drop('server', idOf('cluster'));
  drop('san-array');
  if (!Object.values(currentDesign().elements).some(({ type }) => type === 'lun')) drop('lun', idOf('san-array'));
  expect(applyAddition(engine.connectVerdict(currentDesign(), idOf('lun'), idOf('server')))).toBe(true);
  expect(hidden()).toEqual(expect.arrayContaining(['networks', 'addresses', 'fence-devices']));
  drop('network');
  expect(hidden()).not.toContain('networks');
});

test('in the Kolab look, a service that is dropped on a replicated disk is selected and points to that disk', () => {
  setDiagramStyle('docs');
  onTestFinished(() => setDiagramStyle('workbench'));
  const diskId = engine.draw(engine.analyze(DRAWN.pair), []).arrows[0]!.from;
  openDesign({ ...DRAWN.pair, look: 'kolab' }, 'design-1');
  applyAddition(engine.dropVerdict(DRAWN.pair, { new: 'service-imap' }, diskId));
  const [from] = useEditor.getState().selection;
  expect(currentDesign().elements[from!]?.name).toBe('IMAP');
  expect(engine.draw(engine.analyze(currentDesign()), []).arrows).toContainEqual(
    expect.objectContaining({ from, to: diskId }),
  );
});
