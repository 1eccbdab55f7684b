import { expect, type Page } from '@playwright/test';

/** From now on the browser has no room left for this tab, and says so by an error of this name. */
export async function fillStore(page: Page, refusal = 'QuotaExceededError'): Promise<void> {
  await page.evaluate((name) => {
    const { put } = IDBObjectStore.prototype;
    const { setItem } = Storage.prototype;
    const refuse = (): never => {
      throw new DOMException('full', name);
    };
    const refused: string[] = [];
    Object.assign(window, { refused });
    IDBObjectStore.prototype.put = function (this: IDBObjectStore, value: unknown) {
      if (this.name === 'kept') refused.push(JSON.stringify(value));
      return refuse();
    };
    Storage.prototype.setItem = refuse;
    addEventListener('room-again', () => {
      IDBObjectStore.prototype.put = put;
      Storage.prototype.setItem = setItem;
    });
  }, refusal);
}

/** Waits until the full store has refused to write a design that contains the text. */
export async function waitUntilRefused(page: Page, text: string): Promise<void> {
  const refused = (): Promise<string[]> => page.evaluate(() => Reflect.get(window, 'refused') as string[]);
  await expect.poll(async () => (await refused()).some((record) => record.includes(text))).toBe(true);
}

/** It has room again. */
export async function makeRoom(page: Page): Promise<void> {
  await page.evaluate(() => dispatchEvent(new Event('room-again')));
}

/** Puts something into the browser's store that is no design, in the place of the one that is open. */
export async function corruptSavedDesign(page: Page, value: unknown = 'damaged'): Promise<void> {
  await page.evaluate(
    (broken) =>
      new Promise<void>((resolve, reject) => {
        const opening = indexedDB.open('quorate');
        opening.addEventListener('success', () => {
          const transaction = opening.result.transaction('kept', 'readwrite');
          transaction.objectStore('kept').put(broken, localStorage.getItem('quorate-open') ?? '');
          transaction.addEventListener('complete', () => resolve());
          transaction.addEventListener('error', () => reject(new Error('not written')));
        });
      }),
    value,
  );
}
