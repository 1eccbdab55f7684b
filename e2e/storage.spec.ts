import { testIds } from '../src/app/ui/testIds.ts';
import { corruptSavedDesign, fillStore, makeRoom, waitUntilRefused } from './support/browserStore.ts';
import { expect, test, Workbench } from './support/workbench.ts';
import { everyNth, sample } from '../tests/support/full.ts';

const NAME = 'Design name';

for (const name of sample(['QuotaExceededError', 'NS_ERROR_DOM_QUOTA_REACHED'], everyNth(2, 1))) {
  test(`S-31: full storage is reported, and the design can still be saved: ${name}`, async ({ workbench, page }) => {
    await workbench.startFrom('NAS');
    await workbench.waitUntilSaved();
    await fillStore(page, name);
    await page.getByLabel(NAME).fill('Too much');
    const banners = workbench.part(testIds.banners);
    await expect(banners).toContainText('Browser storage is full');
    await expect(workbench.part(testIds.saveState)).toHaveText(/Not saved in this browser/);
    await workbench.expectAccessible(testIds.banners);
    const file = await workbench.download(() => banners.getByRole('button', { name: 'Save design file' }).click());
    expect(file.name).toBe('too-much.quorate.json');
    expect(file.bytes.toString()).toContain('"title": "Too much"');
    await makeRoom(page);
    await banners.getByRole('button', { name: 'Try again' }).press('Enter');
    await expect(banners).toBeEmpty();
    await expect(page.locator(':focus'), 'the focus is not lost with the button').toHaveCount(1);
    await page.reload();
    await expect(page.getByLabel(NAME)).toHaveValue('Too much');
  });
}

test('a failed save is reported and retried, even after another design was opened', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await workbench.waitUntilSaved();
  await fillStore(page);
  await page.getByLabel(NAME).fill('Precious');
  const banners = workbench.part(testIds.banners);
  await expect(banners).toContainText('Browser storage is full');
  await workbench.switchToTemplate('SAN');
  await expect(workbench.drawn('Switch A', true)).toBeVisible();
  // The next design is refused as well.
  await waitUntilRefused(page, 'Switch A');
  await makeRoom(page);
  await expect(banners).toContainText('Browser storage is full');
  await banners.getByRole('button', { name: 'Try again' }).click();
  await expect(banners).toBeEmpty();
  await page.getByRole('button', { name: 'Designs' }).click();
  const titles = workbench.part(testIds.keptDesigns).getByRole('heading', { level: 4 });
  await expect(titles).toHaveCount(2);
  await expect(titles.filter({ hasText: 'Precious' })).toBeVisible();
});

test('a browser that refuses storage says so, and the design can still be saved @fresh', async ({
  page,
  workbench,
}) => {
  await page.addInitScript(() => {
    IDBFactory.prototype.open = () => {
      throw new DOMException('refused', 'SecurityError');
    };
  });
  await page.reload();
  await workbench.startFrom('NAS');
  const banners = workbench.part(testIds.banners);
  await expect(banners).toContainText('Browser storage is unavailable');
  const file = await workbench.download(() => banners.getByRole('button', { name: 'Save design file' }).click());
  expect(file.bytes.toString()).toContain('"format": "cluster-design"');
});

test.describe('S-32: a saved copy that cannot be opened is shown, can be downloaded and is not deleted', () => {
  const cases = [
    ['text that is no design', { id: 'ID', title: 'x', text: 'damaged <b>', revision: 9, at: 1 }, 'damaged <b>'],
    ['a record of another shape', { colour: 'red' }, '{"colour":"red"}'],
    ['no record at all', 7, '7'],
  ] as const;
  for (const [what, value, saved] of sample(cases, everyNth(3, 1))) {
    test(what, async ({ workbench, page }) => {
      await workbench.startFrom('NAS');
      await workbench.waitUntilSaved();
      await corruptSavedDesign(page, value);
      await page.reload();
      const dialog = page.getByRole('dialog', { name: 'Cannot open the saved design' });
      await expect(dialog).toBeVisible();
      const file = await workbench.download(() => dialog.getByRole('button', { name: 'Download saved copy' }).click());
      expect(file.bytes.toString()).toBe(saved);
      await dialog.getByRole('button', { name: 'Start with an empty design' }).click();
      await workbench.startFrom('SAN');
      await workbench.waitUntilSaved();
      const kept = await page.evaluate(
        () =>
          new Promise<number>((resolve) => {
            const opening = indexedDB.open('quorate');
            opening.addEventListener('success', () => {
              const counting = opening.result.transaction('kept').objectStore('kept').count();
              counting.addEventListener('success', () => resolve(counting.result));
            });
          }),
      );
      expect(kept).toBe(2);
    });
  }
});

test('a failed save that another tab has overtaken is saved as a separate design @full', async ({
  workbench,
  page,
  context,
}) => {
  await workbench.startFrom('NAS');
  await workbench.waitUntilSaved();
  await fillStore(page);
  await page.getByLabel(NAME).fill('Precious');
  await expect(workbench.part(testIds.banners)).toContainText('Browser storage is full');
  await workbench.switchToTemplate('SAN');
  const second = new Workbench(await context.newPage());
  await second.open();
  await second.page.getByLabel(NAME).fill('NAS by another');
  await second.waitUntilSaved();
  await makeRoom(page);
  await workbench.part(testIds.banners).getByRole('button', { name: 'Try again' }).click();
  await expect(workbench.part(testIds.status)).toContainText('were saved as “Precious (this tab)”');
  await expect(workbench.part(testIds.banners)).toBeEmpty();
  await page.getByRole('button', { name: 'Designs' }).click();
  const titles = workbench.part(testIds.keptDesigns).getByRole('heading', { level: 4 });
  await expect(titles.filter({ hasText: 'Precious (this tab)' })).toHaveCount(1);
  await expect(titles.filter({ hasText: 'NAS by another' })).toHaveCount(1);
  await expect(titles).toHaveCount(3);
});

test('a design that fit only in local storage is listed after its tab was killed @fresh', async ({
  workbench,
  page,
  context,
}) => {
  await page.evaluate(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await workbench.startFrom('NAS');
  await page.getByLabel(NAME).fill('Only put aside');
  await expect(workbench.part(testIds.banners)).toContainText('Browser storage is full');
  const session = await context.newCDPSession(page);
  void session.send('Page.crash').catch(() => undefined);
  const second = new Workbench(await context.newPage());
  await second.open();
  await second.page.getByRole('button', { name: 'Designs' }).click();
  await expect(
    second.part(testIds.keptDesigns).getByRole('heading', { name: 'Only put aside', level: 4 }),
  ).toBeVisible();
});

test('a component that fails to load shows an error in its place, and can be retried @fresh @full', async ({
  context,
}) => {
  // A tab of its own: the browser tells of what it could not fetch in the console, where the others have nothing.
  const tab = new Workbench(await context.newPage());
  await tab.open();
  await tab.startFrom('NAS');
  await tab.page.route('**/*.js', (route) => route.abort());
  await tab.openTab('Files');
  const panel = tab.page.getByRole('tabpanel');
  await expect(panel.getByRole('alert')).toContainText('could not be loaded');
  await expect(tab.box(/^Kolab Server 1, Server/)).toBeVisible();
  await tab.expectAccessibleInAllLooks('[role="tabpanel"]');
  await tab.page.unroute('**/*.js');
  await panel.getByRole('button', { name: 'Try again' }).click();
  const tree = tab.part(testIds.fileTree);
  await expect(tree.or(panel.getByText('Loading failed again'))).toBeVisible();
  // Chromium has forgotten the first failure since one of its versions between 150 and 156.
  if (!(await tree.isVisible())) {
    await panel.getByRole('button', { name: 'Reload the page' }).click();
    await tab.openTab('Files');
  }
  await expect(tree).toBeVisible();
  await expect(tab.box(/^Kolab Server 1, Server/)).toBeVisible();
});

test('the page starts even if the saved preferences are damaged @fresh @full', async ({ workbench, page }) => {
  for (const damaged of ['{broken', 'null']) {
    await page.addInitScript((text) => {
      Storage.prototype.getItem = () => text;
    }, damaged);
    await workbench.open();
    await workbench.startFrom('NAS');
    await expect(workbench.box(/^Kolab Server 1, Server/), damaged).toBeVisible();
  }
});

test('after a crash the design can be saved, and undoing the last step recovers the page @fresh', async ({
  context,
}) => {
  // A tab of its own: the failure is told in the console, where the others have nothing.
  const tab = new Workbench(await context.newPage());
  await tab.open();
  await tab.startFrom('NAS');
  await tab.waitUntilSaved();
  await tab.page.evaluate(() => {
    Object.defineProperty(Intl.DateTimeFormat.prototype, 'format', {
      get() {
        throw new Error('no such clock');
      },
    });
  });
  await tab.page.getByLabel(NAME).fill('The last step');
  const crash = tab.page.getByRole('alert').filter({ hasText: 'An unexpected error occurred' });
  await expect(crash).toContainText('no such clock');
  await tab.expectAccessibleInAllLooks();
  const file = await tab.download(() => crash.getByRole('button', { name: 'Save design file' }).click());
  expect(file.bytes.toString()).toContain('"title": "The last step"');
  await crash.getByRole('button', { name: 'Undo and reload' }).click();
  await expect(tab.box(/^Kolab Server 1, Server/)).toBeVisible();
  await expect(tab.page.getByLabel(NAME)).toHaveValue(/^NAS/);
});
