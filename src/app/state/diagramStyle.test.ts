import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { patchView } from '#core/edits/patchView.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { styleOf, viewsOf } from '#core/model/views.ts';
import { engine } from '#engine/editorEngine.ts';
import { autoArrange } from '../commands/arrangeBoxes.ts';
import { startFromExample, startFromTemplate, startOver } from '../commands/startFrom.ts';
import { resetState } from '../ui/createStore.ts';
import { setDiagramStyle, setLook, useDiagramStyle } from './diagramStyle.ts';
import { currentDesign, openDesign, setReadOnly, undoStep } from './store.ts';

beforeEach(() => {
  const items = new Map();
  vi.stubGlobal('localStorage', { getItem: (key) => items.get(key), setItem: (key, value) => items.set(key, value) });
  resetState();
  onTestFinished(() => {
    resetState();
    vi.unstubAllGlobals();
  });
});

const shown = () => useDiagramStyle.getState().style;
const stored = () => viewsOf(currentDesign()).map((view) => styleOf(currentDesign(), view));
const GRID = { direction: 'column', items: ['filer-nas1', 'cluster-kolab'] };

test('every new design opens in Graphviz with the Modern look, or else in the style that was chosen last', async () => {
  for (const style of [undefined, 'workbench', 'docs'] as const) {
    if (style) setDiagramStyle(style);
    for (const start of [
      () => startFromTemplate('nas'),
      () => startFromExample('ha-nfs'),
      () => Promise.resolve(startOver()),
    ]) {
      await start();
      expect([shown(), stored()[0], currentDesign().look]).toEqual([style ?? 'docs', style ?? 'docs', 'modern']);
    }
  }
});

test('the view of the networks stays in Workbench', async () => {
  await startFromExample('ha-nfs');
  expect(stored()).toEqual(['docs', 'workbench', 'docs']);
});

test('a view without a style has the one that was chosen last, and a choice is saved and can be undone', () => {
  const saved = engine.fromTemplate('nas');
  openDesign(saved, 'design-saved');
  expect(shown()).toBe('docs');
  setDiagramStyle('workbench');
  expect(engine.load(printDesign(currentDesign())).value.view.style).toBe('workbench');
  undoStep();
  expect([shown(), currentDesign()]).toEqual(['docs', saved]);
  openDesign(saved, 'design-other');
  expect(shown()).toBe('workbench');
});

test('an arranged view opens in Workbench, keeps its arrangement in Graphviz, and stays in Workbench without it', () => {
  openDesign(patchView(engine.fromTemplate('nas'), { style: 'docs', grid: GRID }), 'design-saved');
  expect(shown()).toBe('workbench');
  setDiagramStyle('docs');
  expect([shown(), stored(), currentDesign().view.grid]).toEqual(['docs', ['docs'], GRID]);
  undoStep();
  autoArrange();
  expect([shown(), stored(), currentDesign().view.grid]).toEqual(['workbench', ['workbench'], undefined]);
});

test('a read-only design can be shown in another style, and stays unchanged', () => {
  const saved = engine.fromTemplate('nas');
  openDesign(saved, 'design-saved');
  setReadOnly('viewer');
  setDiagramStyle('workbench');
  expect([shown(), currentDesign()]).toEqual(['workbench', saved]);
});

test('the choice of a look is one undo step', async () => {
  await startFromTemplate('nas');
  setLook('kolab');
  setLook('kolab');
  expect(currentDesign().look).toBe('kolab');
  undoStep();
  expect(currentDesign().look).toBe('modern');
});
