import { writeXlsx } from 'hucre/xlsx';
import { testIds } from '../src/app/ui/testIds.ts';
import { dropFile } from './support/dropFile.ts';
import { expect, test } from './support/workbench.ts';

const EXTRA = Array.from({ length: 23 }, (_, at) => `Extra ${at}`);
const ROWS = [
  ['Name', ...EXTRA, 'Mgmt'],
  ...['ash', 'Spare box', 'old elm'].map((name, at) => [name, ...EXTRA.map(() => 'x'), `10.9.0.${at + 1}`]),
];
const TEXT = ROWS.map((row) => row.join('\t')).join('\n');

test('a workbook opens in Hosts, where errors come into view and columns and rows can be changed @full', async ({
  workbench,
  page,
}) => {
  await workbench.open();
  const buffer = Buffer.from(await writeXlsx({ sheets: [{ name: 'Hosts', rows: ROWS }] }));
  await workbench.part(testIds.fileInput).setInputFiles({ name: 'hosts.xlsx', mimeType: 'application/zip', buffer });
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  await page.getByLabel('Column “Mgmt”').selectOption('Fence address');
  await press('Apply changes');
  await expect(page.getByText('"Spare box" is not a hostname')).toBeInViewport();
  await expect(page.locator('[aria-invalid=true]').first()).toBeFocused();
  await workbench.expectAccessible();

  // The correction stays with its row when an earlier row is left out.
  await page.locator('[aria-invalid=true]').last().fill('elm');
  await page.keyboard.press('Enter');
  await press('Leave out the row with errors');
  await expect(page.getByRole('checkbox', { name: 'Row 3' })).not.toBeChecked();
  await press('Apply changes');
  await expect(page.getByLabel('elm, Fence address')).toHaveValue('10.9.0.3');
  await press('Done');
  await expect(workbench.drawn('elm').first()).toBeVisible();
});

test('a list that is dropped or pasted waits in Hosts', async ({ workbench, page }) => {
  await workbench.open();
  await dropFile(workbench.part(testIds.start), 'hosts.csv', 'Host;IP;Size\nash;10.0.0.1;500\nsw1;10.0.0.2;');
  await expect(page.getByText('1 of 2 rows and 3 of 3 columns are used')).toBeVisible();
  await page.getByLabel('Unit of “Size”').selectOption('GB');
  await expect(page.getByLabel('ash, Data size')).toHaveValue('500 GB');
  await expect(page.getByLabel('Subnet, client network')).toHaveValue('10.0.0.0/24');
  for (const name of ['Discard changes', 'Done']) await page.getByRole('button', { name }).click();
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, TEXT);
  await expect(page.getByText('3 of 3 rows and 2 of 25 columns are used')).toBeVisible();
});
