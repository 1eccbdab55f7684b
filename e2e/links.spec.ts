import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test, Workbench } from './support/workbench.ts';
import { everyNth, sample } from '../tests/support/full.ts';

const NAME = 'Design name';

test('an architect sends a link, and a colleague opens it beside her own design', async ({
  workbench,
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await workbench.startFrom('DRBD, cross-link');
  await page.getByLabel(NAME).fill('Mail </script> for Köln');
  await workbench.openExport();
  const exporting = page.getByRole('dialog', { name: 'Export' });
  await expect(exporting).toContainText(/[\d,.]+ characters/);
  await exporting.getByRole('button', { name: 'Copy link' }).click();
  await expect(exporting.getByRole('status')).toContainText('Copied the link to the clipboard');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.keyboard.press('Escape');
  await workbench.switchToTemplate('NAS');
  await page.getByLabel(NAME).fill('My own');
  await workbench.waitUntilSaved();

  const downloads: string[] = [];
  page.on('download', (download) => downloads.push(download.suggestedFilename()));
  await page.goto('about:blank');
  await page.goto(link);
  const dialog = page.getByRole('dialog', { name: 'Open a shared design' });
  await expect(dialog).toContainText('Mail </script> for Köln');
  await expect(dialog).toContainText('2 × Server');
  await workbench.expectAccessibleInAllLooks();
  await expect(page.getByLabel(NAME)).toHaveValue('My own');
  await page.keyboard.press('Enter');
  await expect(page.getByLabel(NAME)).toHaveValue('Mail </script> for Köln');
  await expect(workbench.drawn(/^Data Disk/).first()).toBeVisible();
  expect(new URL(page.url()).hash).toBe('');
  await page.getByRole('button', { name: 'Designs' }).click();
  const titles = workbench.part(testIds.keptDesigns).getByRole('heading', { level: 4 });
  await expect(titles.filter({ hasText: 'My own' })).toHaveCount(1);
  expect(downloads).toEqual([]);
});

test('S-30: a dismissed link changes nothing, and is not offered again', async ({ workbench, page, context }) => {
  await workbench.startFrom('NAS');
  await page.getByLabel(NAME).fill('My own');
  await workbench.waitUntilSaved();
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await workbench.openExport();
  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('to the clipboard');
  await page.keyboard.press('Escape');
  const hash = await page.evaluate(async () => new URL(await navigator.clipboard.readText()).hash);
  await page.evaluate((fragment) => location.assign(fragment), hash);
  const dialog = page.getByRole('dialog', { name: 'Open a shared design' });
  await expect(dialog).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(dialog).toHaveCount(0);
  await page.reload();
  await expect(page.getByLabel(NAME)).toHaveValue('My own');
  await expect(dialog).toHaveCount(0);
  await page.getByRole('button', { name: 'Designs' }).click();
  await expect(workbench.part(testIds.keptDesigns).getByRole('heading', { level: 4 })).toHaveText(['My own']);
});

test.describe('S-25: a link that cannot be opened says why and what to do', () => {
  const cases = [
    ['cut off', 'design=1.00000000.q1YqVrJSqgUA', /truncated.*Copy the complete link again/],
    ['newer', 'design=7.00000000.q1YqVrJSqgUA', /newer version of Quorate.*Update/],
    ['markup', 'design=<img src=x onerror="document.title=1">', /damaged/],
  ] as const;
  for (const [what, fragment, message] of sample(cases, everyNth(3, 2))) {
    test(what, async ({ workbench, page }) => {
      await workbench.startFrom('NAS');
      await page.evaluate((text) => location.assign(`#${text}`), fragment);
      const dialog = page.getByRole('dialog', { name: 'Cannot open the link' });
      await expect(dialog).toContainText(message);
      await page.keyboard.press('Escape');
      await expect(dialog).toHaveCount(0);
      await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
      expect(await page.title()).not.toBe('1');
    });
  }
});

test('a link opens in a browser with no saved designs @fresh @full', async ({ workbench, page, browser }) => {
  await workbench.startFrom('SAN');
  await workbench.openExport();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('to the clipboard');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const elsewhere = new Workbench(await (await browser.newContext({ serviceWorkers: 'block' })).newPage());
  await elsewhere.page.goto(link);
  await elsewhere.page.getByRole('button', { name: 'Open as a new design' }).click();
  await expect(elsewhere.drawn('Switch A', true)).toBeVisible();
  await elsewhere.waitUntilSaved();
  await elsewhere.page.reload();
  await expect(elsewhere.drawn('Switch A', true)).toBeVisible();
  await elsewhere.page.context().close();
});
