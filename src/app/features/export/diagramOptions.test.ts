import { expect, test } from 'vitest';
import { setDiagramStyle } from '../../state/diagramStyle.ts';
import { useDiagramOptions } from './diagramOptions.ts';

test('exports begin with the style on the screen, and follow it', () => {
  expect(useDiagramOptions.getState()).toEqual({ style: 'docs', theme: 'light' });
  setDiagramStyle('workbench');
  expect(useDiagramOptions.getState().style).toBe('workbench');
});
