import { vi } from 'vitest';
import * as designModel from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { turns, type BrowserPage } from './browserTabs.ts';

/** More turns of the event loop than any action of the app takes. */
export const ALL_TURNS = 400;

/** Lets every page finish what it has begun, including the delayed autosave. */
export async function settle(): Promise<void> {
  await turns(ALL_TURNS);
  vi.advanceTimersByTime(300);
  await turns(ALL_TURNS);
}

let ids = 0;

/** The mocks that `loadApp` needs. The pages share what has no state and is slow to load, and counted ids make a run repeatable. */
export const PAGE_MOCKS = Object.entries({
  '#core/model/design.ts': designModel,
  '#engine/editorEngine.ts': { engine },
  '#app/state/loadEngine.ts': { loadEngine: async () => ({ engine }) },
  '#platform/newId.ts': { newId: (type) => `${type}-${String((ids += 1)).padStart(8, '0')}` },
});

/** Loads the app's state into a page, and restores the design of the last visit. Reset the modules first. */
export async function loadApp(page: BrowserPage) {
  // In sequence, so that the modules share one store.
  const app = await page.run(async () => ({
    ...(await import('#app/state/saving.ts')),
    ...(await import('#app/state/store.ts')),
    ...(await import('#engine/blankDesign.ts')),
    ...(await import('#app/state/designList.ts')),
    ...(await import('#app/state/lastSave.ts')),
    ...(await import('#app/state/startPage.ts')),
    ...(await import('#app/state/shellState.ts')),
    ...(await import('#platform/persistence/versions.ts')),
  }));
  await page.run(() => app.startAutosave(() => undefined));
  return { ...app, ...page };
}
