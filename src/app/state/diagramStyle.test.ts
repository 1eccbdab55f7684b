import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { printDesign } from '#core/model/printDesign.ts';
import { engine } from '#engine/editorEngine.ts';
import { startFromTemplate, startOver } from '../commands/startFrom.ts';
import { resetState } from '../ui/createStore.ts';
import { setDiagramStyle, useDiagramStyle } from './diagramStyle.ts';
import { editedText } from './editedText.ts';
import { currentDesign, openDesign, setReadOnly, undoStep, useEditor } from './store.ts';

beforeEach(() => {
  const stored = new Map();
  vi.stubGlobal('localStorage', { getItem: (key) => stored.get(key), setItem: (key, value) => stored.set(key, value) });
  resetState();
  onTestFinished(() => {
    resetState();
    vi.unstubAllGlobals();
  });
});

const shown = () => {
  const { style, graphviz } = useDiagramStyle.getState();
  return graphviz ? `graphviz ${style}` : style;
};

test('only a basic template opens in Graphviz before a choice, and every new design follows a choice', async () => {
  await startFromTemplate('nas');
  expect(shown()).toBe('graphviz docs');
  startOver();
  expect(shown()).toBe('workbench');
  for (const style of ['docs', 'graphviz workbench', 'workbench'] as const) {
    setDiagramStyle(style);
    await startFromTemplate('nas');
    expect(shown()).toBe(style);
    startOver();
    expect(shown()).toBe(style);
  }
});

test('a saved design opens as it did, and leaving Graphviz restores its file', () => {
  const saved = engine.fromTemplate('nas');
  setDiagramStyle('graphviz docs');
  openDesign(saved, 'design-saved');
  expect(shown()).toBe('workbench');
  setDiagramStyle('graphviz docs');
  expect(engine.load(printDesign(currentDesign())).value.view).toMatchObject({ style: 'docs', graphviz: true });
  setDiagramStyle('workbench');
  expect(printDesign(currentDesign())).toBe(printDesign(saved));
  undoStep();
  expect(shown()).toBe('graphviz docs');
});

test('a read-only design can be shown in Graphviz, and stays unchanged', () => {
  const saved = engine.fromTemplate('nas');
  openDesign(saved, 'design-saved');
  setReadOnly('viewer');
  setDiagramStyle('graphviz docs');
  expect([shown(), currentDesign()]).toEqual(['graphviz docs', saved]);
});

test('text that is typed over a role labels the server, and leaves its hostname', async () => {
  await startFromTemplate('drbd-single-primary');
  editedText(currentDesign().elements['server-alice'], { elementId: 'server-alice', place: 'diagram' }).end('mail1');
  expect(useEditor.getState().notice.text).toBe('Labeled alice in this view.');
  expect(currentDesign().view.appearance).toEqual({ 'server-alice': { label: 'mail1' } });
  expect(currentDesign().elements['server-alice']).toMatchObject({ name: 'alice', hostName: 'alice' });
});
