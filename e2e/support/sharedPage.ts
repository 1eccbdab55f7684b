// Loading the app costs several times as much as a typical test, so the tests of a worker share one loaded page per device.
import { expect, type BrowserContext, type Page } from '@playwright/test';

/** Opens a page that refuses the changes that `resetPage` cannot undo. */
export async function openSharedPage(context: BrowserContext): Promise<Page> {
  await context.addInitScript(rememberBuiltIns);
  const page = await context.newPage();
  for (const owner of [context, page, page.clock]) {
    for (const method of ['route', 'addInitScript', 'exposeFunction', 'setOffline', 'install']) {
      Reflect.set(owner, method, () =>
        Promise.reject(new Error(`${method} would affect later tests. Tag the test with @fresh.`)),
      );
    }
  }
  return page;
}

/** Returns the page to the state of a first visit, and asserts that it shows the same `startPage` as it did then. */
export async function resetPage(page: Page, startPage: string): Promise<void> {
  for (const other of page.context().pages()) if (other !== page) await other.close();
  for (const event of ['request', 'download', 'filechooser']) page.removeAllListeners(event);
  page.context().removeAllListeners('request');
  await page.mouse.move(0, 0);
  await page.mouse.up();
  await page.emulateMedia({
    media: null,
    colorScheme: 'light',
    contrast: null,
    forcedColors: null,
    reducedMotion: 'reduce',
  });
  await page.context().clearPermissions();
  await page.evaluate(restartWithoutStorage);
  await expect.poll(() => describePage(page), { message: 'the page is reset' }).toBe(startPage);
}

/** The text, the theme and the stored keys of the page. */
export function describePage(page: Page): Promise<string> {
  return page.evaluate(() =>
    JSON.stringify([
      document.title,
      document.body.textContent,
      { ...document.documentElement.dataset },
      Object.keys(localStorage),
    ]),
  );
}

/** Runs in the page. */
async function restartWithoutStorage(): Promise<void> {
  const resultOf = (request) =>
    new Promise((resolve, reject) =>
      Object.assign(request, { onsuccess: () => resolve(request.result), onerror: reject }),
    );
  window.restoreBuiltIns();
  if (document.fullscreenElement) await document.exitFullscreen();
  await window.restartApp(async () => {
    for (const { name } of await indexedDB.databases()) {
      const database = await resultOf(indexedDB.open(name));
      const tables = [...database.objectStoreNames];
      const transaction = database.transaction(tables, 'readwrite');
      await Promise.all(tables.map((table) => resultOf(transaction.objectStore(table).clear())));
      database.close();
    }
    const files = await navigator.storage.getDirectory();
    for (const name of await Array.fromAsync(files.keys())) await files.removeEntry(name);
    localStorage.clear();
    sessionStorage.clear();
  });
}

/** Runs in the page. Remembers the functions of the objects that tests like to stub. */
function rememberBuiltIns(): void {
  const owners = [window, ...[Element, IDBFactory, IDBObjectStore, Storage, Worker].map(({ prototype }) => prototype)];
  const functions = owners.flatMap((owner) =>
    Object.keys(owner)
      .map((name) => ({ owner, name, value: Object.getOwnPropertyDescriptor(owner, name).value }))
      .filter(({ value }) => typeof value === 'function'),
  );
  window.restoreBuiltIns = () => {
    for (const { owner, name, value } of functions) {
      if (owner[name] !== value) Object.defineProperty(owner, name, { value, writable: true });
    }
  };
}
