import type { Locator, Page } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { manyPairs } from './support/examples.ts';
import { expect, exportButton, test } from './support/workbench.ts';

test.use({ isFresh: true });

/** Ten servers, which is too much for the page itself, with a slash after each mount path. */
function designToFix(): object {
  return JSON.parse(JSON.stringify(manyPairs(5)), (_, value) =>
    value?.type === 'mount' ? { ...value, path: `${value.path}/` } : value,
  );
}

/** Starts work in a worker that never answers, and expects its progress, and that Cancel ends the worker. */
async function cancelWork(page: Page, script: RegExp, start: () => Promise<void>, place: Locator): Promise<void> {
  await page.route(script, (route) => route.fulfill({ contentType: 'text/javascript', body: 'onmessage = () => {};' }));
  const [worker] = await Promise.all([page.waitForEvent('worker', (one) => script.test(one.url())), start()]);
  await expect(place.getByRole('progressbar')).toBeVisible();
  await page.unroute(script);
  await Promise.all([worker.waitForEvent('close'), place.getByRole('button', { name: 'Cancel' }).first().click()]);
  await expect(place.getByRole('progressbar')).toHaveCount(0);
}

test('Fix all and a large paste can be canceled, change nothing then, and work afterward', async ({
  workbench,
  page,
}) => {
  await workbench.open();
  await workbench.openDesign(designToFix());
  await workbench.openTab('Findings');
  const fixAll = page.getByRole('search', { name: 'Findings' }).getByRole('button', { name: 'Fix all…' });
  const undo = workbench.part(testIds.undo);
  await cancelWork(page, /jobWorker/, () => fixAll.click(), page.getByRole('dialog', { name: 'Checking the fixes' }));
  await expect(fixAll).toBeFocused();

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await workbench.part(testIds.outline).getByRole('treeitem').first().click();
  for (const key of ['Control+a', 'Control+c', 'Escape']) await page.keyboard.press(key);
  const paste = () => page.keyboard.press('Control+v');
  await cancelWork(page, /jobWorker/, paste, page.getByRole('dialog', { name: 'Pasting' }));
  await expect(undo).toHaveAccessibleName(/^Undo: Open/);

  await fixAll.click();
  await expect(workbench.part(testIds.fixPreview)).toContainText('Resolves 5 findings');
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(undo).toHaveAccessibleName(/^Undo: Fix 5 findings/);
  await workbench.part(testIds.outline).getByRole('treeitem').first().click();
  await page.keyboard.press('Escape');
  await paste();
  await expect(undo).toHaveAccessibleName(/^Undo: Paste/);
  await page.keyboard.press('Control+d');
  await expect(undo).toHaveAccessibleName(/^Undo: Duplicate/);
});

test('the bundle and the document can be canceled and started again @full', async ({ workbench, page }) => {
  await workbench.open();
  await workbench.startFrom('NAS');
  await page.getByRole('banner').getByRole('button', { name: 'Download bundle…' }).click();
  const dialog = page.getByRole('dialog');
  const download = () => dialog.getByRole('button', { name: 'Download', exact: true }).click();
  await cancelWork(page, /bundleWorker/, download, dialog);
  await expect(dialog).toContainText('The download was canceled.');
  await page.keyboard.press('Escape');

  const files = workbench.part(testIds.files);
  await cancelWork(page, /bundleWorker/, () => workbench.openTab('Files'), files);
  await files.getByRole('button', { name: 'Try again' }).click();
  await expect(workbench.part(testIds.fileTree)).toContainText('hosts');

  await exportButton(page).click();
  await cancelWork(page, /jobWorker/, () => page.getByRole('button', { name: 'Create document…' }).click(), dialog);
  await expect(dialog).toContainText('The document was canceled.');
  await dialog.getByRole('button', { name: 'Try again' }).click();
  const { name } = await workbench.download(() => dialog.getByRole('button', { name: 'Download Word' }).click());
  expect(name).toMatch(/\.docx$/);
});

test('a long host list is previewed with the rows in view, the keys reach the others, and it is applied on request @full', async ({
  workbench,
  page,
}) => {
  await workbench.open();
  await workbench.startEmpty();
  const rows = Array.from({ length: 60 }, (_, at) => `host${at},10.9.0.${at + 1}`);
  const buffer = Buffer.from(['Hostname,Client IP', ...rows].join('\n'));
  await workbench.part(testIds.fileInput).setInputFiles({ name: 'hosts.csv', mimeType: 'text/csv', buffer });
  const table = page.getByRole('table', { name: 'Hosts and addresses' });
  const cell = (host: string) => table.getByRole('textbox', { name: new RegExp(`^${host}, `) }).first();
  await cell('host0').focus();
  await expect(cell('host30')).toHaveCount(0);
  for (let count = 0; count < 30; count += 1) await page.keyboard.press('ArrowDown');
  await expect(cell('host30')).toBeFocused();
  await expect(cell('host30')).toBeInViewport();
  await table.locator('..').evaluate((scroller) => scroller.scrollTo(0, scroller.scrollHeight));
  await expect(cell('host59')).toBeVisible();
  await workbench.expectAccessible();
  await page.getByRole('checkbox', { name: 'Row 2', exact: true }).click();
  await expect(page.getByRole('region', { name: 'Your sheet' })).toContainText('59 of 60 rows');
  await page.getByRole('button', { name: 'Apply changes' }).click();
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName('Undo: Change hosts and addresses');
  await expect(table).toHaveAttribute('aria-rowcount', /^6\d$/);
});
