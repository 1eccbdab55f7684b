import { expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { fileOf, rememberFile } from './fileOnDisk.ts';
import { commit, currentDesign, openDesign, replaceDesign, useEditor } from './store.ts';

const nas = engine.fromTemplate('nas') ?? engine.newDesign('x');

test('the replacement of an emptied design is not saved to its file', () => {
  openDesign(nas, 'design-1');
  const handle = { name: 'kolab.quorate.json' } as FileSystemFileHandle;
  rememberFile('design-1', { handle, design: nas, text: '' });
  commit('Delete all', (design) => ({ ...design, elements: {} }));
  expect(fileOf('design-1')?.handle).toBe(handle);
  replaceDesign('Start from NAS', nas);
  expect(currentDesign()).toBe(nas);
  expect(fileOf(useEditor.getState().designId)).toBeUndefined();
});
