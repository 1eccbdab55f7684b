import { expect, test } from 'vitest';
import { setDiagramStyle } from '../../state/diagramStyle.ts';
import { useDiagramOptions } from './diagramOptions.ts';

test('exports begin with the style on the screen, and follow it', () => {
  expect(useDiagramOptions.getState().style).toBe('workbench');
  setDiagramStyle('docs');
  expect(useDiagramOptions.getState()).toEqual({ style: 'docs', graphviz: false, theme: 'light' });
  setDiagramStyle('graphviz docs');
  expect(useDiagramOptions.getState()).toMatchObject({ style: 'docs', graphviz: true });
  setDiagramStyle('workbench');
  expect(useDiagramOptions.getState().style).toBe('workbench');
});
