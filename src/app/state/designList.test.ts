import { expect, test, vi } from 'vitest';

vi.mock('./saving.ts', () => ({ saveNow: async () => undefined, reopen: async () => false }));
vi.mock('../../platform/persistence/savedStore.ts', () => ({ listSaved: async () => [] }));

test('a design that another tab has deleted is told of, and leaves the list', async () => {
  // Files of tests share their modules, and one that was loaded before does not know of the mocks.
  vi.resetModules();
  const { openSaved, useDesignList } = await import('./designList.ts');
  const { useEditor } = await import('./store.ts');
  const item = { id: 'design-gone', title: 'Gone', text: '', revision: 1, at: 0, design: undefined };
  useDesignList.setState({ state: 'ready', listed: [item] });
  await openSaved(item.id);
  expect(useEditor.getState().notice).toMatchObject({ mood: 'bad', text: expect.stringContaining('no longer') });
  expect(useDesignList.getState().listed).toEqual([]);
});
