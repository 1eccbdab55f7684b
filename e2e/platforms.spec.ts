// What other browsers and systems do differently, emulated in Chromium.
import type { Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

const NAME = 'Design name';
const OFFER = 'Save to a file';

/** Reloads the page in a browser that gives this answer to a request for persistent storage, and counts the requests. */
async function answerPersist(page: Page, answer: boolean | 'never'): Promise<() => Promise<number>> {
  await page.addInitScript((given) => {
    navigator.storage.persisted = async () => given === true && sessionStorage['asked'] !== undefined;
    navigator.storage.persist = () => {
      sessionStorage['asked'] = Number(sessionStorage['asked'] ?? 0) + 1;
      return given === 'never' ? new Promise(() => undefined) : Promise.resolve(given);
    };
    Object.defineProperty(window, 'showSaveFilePicker', { value: undefined });
  }, answer);
  await page.reload();
  return () => page.evaluate(() => Number(sessionStorage['asked'] ?? 0));
}

for (const [answer, tag] of [
  [false, '@fresh'],
  ['never', '@full'],
] as const) {
  test(`storage is requested once, and with the answer ${answer} a file is offered ${tag} @full`, async ({
    workbench,
    page,
  }) => {
    const asked = await answerPersist(page, answer);
    const bar = page.getByRole('contentinfo');
    await workbench.startEmpty();
    expect(await asked()).toBe(0);
    await expect(bar).not.toContainText(OFFER);
    await workbench.palette('server').click();
    await expect(bar).toContainText(OFFER);
    await page.reload();
    const file = await workbench.download(() => bar.getByRole('button', { name: OFFER }).click());
    expect(file.bytes.toString()).toContain('"alice"');
    await page.getByRole('button', { name: 'Designs' }).click();
    await expect(workbench.part(testIds.keptDesigns)).toContainText('The browser may delete them.');
    expect(await asked()).toBe(1);
  });
}

test('persistent storage needs no warning @full', async ({ workbench, page }) => {
  const asked = await answerPersist(page, true);
  await workbench.startFrom('NAS');
  await expect.poll(asked).toBe(1);
  await expect(page.getByRole('contentinfo')).not.toContainText(OFFER);
});

test('on plain HTTP, a file is offered and copying an image asks for HTTPS @full', async ({ workbench, page }) => {
  await page.evaluate(() => {
    Object.defineProperty(window, 'isSecureContext', { value: false });
    for (const name of ['storage', 'clipboard']) Reflect.deleteProperty(Navigator.prototype, name);
  });
  await workbench.startFrom('NAS');
  await expect(page.getByRole('contentinfo')).toContainText(OFFER);
  await page.keyboard.press('Alt+Shift+C');
  await expect(workbench.part(testIds.status)).toContainText('Copying an image requires HTTPS.');
});

test('Safari 16.4 on a Mac: the keys have their names, and dialogs close @fresh @full', async ({ workbench, page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(navigator, 'platform', { value: 'MacIntel' });
    Reflect.deleteProperty(Element.prototype, 'checkVisibility');
  });
  await page.reload();
  await workbench.startFrom('DRBD, single-primary');
  await workbench.clickCard(/^alice/);
  for (const [keys, role, text] of [
    ['Meta+k', 'dialog', 'Cmd+Z'],
    ['?', 'dialog', 'Hold Option while'],
    ['Alt+m', 'menu', 'Add element…Option+P'],
    ['Alt+p', 'dialog', 'Add'],
  ] as const) {
    await page.keyboard.press(keys);
    await expect(page.getByRole(role)).toContainText(text);
    expect(await page.locator('body').textContent()).not.toMatch(/Ctrl|Alt\b/);
    await page.keyboard.press('Escape');
    await expect(page.getByRole(role)).toHaveCount(0);
    await expect(workbench.drawn(/^alice/).first()).toBeFocused();
  }
});

test('the Enter that confirms a word of an input method ends no rename', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.clickCard(/^alice/);
  await page.keyboard.press('F2');
  const box = page.locator('input:focus');
  await box.fill('tokyo');
  for (const ime of [{ keyCode: 229 }, { isComposing: true }]) {
    await box.dispatchEvent('keydown', { key: 'Enter', ...ime });
    await workbench.expectUnedited();
    await expect(box).toHaveValue('tokyo');
  }
  await page.keyboard.press('Enter');
  await expect(workbench.drawn(/^tokyo/).first()).toBeVisible();
});

test('downloads keep the letters of the title, and the folder in the zip is ASCII @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('NAS');
  await page.getByLabel(NAME).fill('Größe München');
  await workbench.openTab('Files');
  const zip = await workbench.downloadBundle(workbench.part(testIds.files));
  expect(zip.name).toBe('größe-münchen.zip');
  expect(Object.keys(unzipSync(zip.bytes))).toContain('gro-e-munchen/README.md');
  await page.getByLabel(NAME).fill('Хранилище 東京');
  expect((await workbench.exportAs('PNG')).name).toBe('хранилище-東京.png');
});
