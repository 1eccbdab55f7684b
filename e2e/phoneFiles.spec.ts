import { testIds } from '../src/app/ui/testIds.ts';
import { expectToFit, PHONE, startFrom } from './support/phone.ts';
import { expect, exportButton, test } from './support/workbench.ts';

test.use(PHONE);

const NAME = 'Design name';

test('designs are saved, copied, deleted, restored and backed up by taps @full', async ({ workbench, page }) => {
  await startFrom(workbench, 'NAS');
  await page.getByLabel(NAME).fill('Mail');
  await page.getByRole('button', { name: 'Designs' }).tap();
  const kept = workbench.part(testIds.keptDesigns);
  const titles = kept.getByRole('heading', { level: 4 });
  await kept.getByRole('button', { name: 'More actions for Mail', exact: true }).tap();
  await page.getByRole('menuitem', { name: 'Duplicate' }).tap();
  await expect(titles).toHaveText(['Mail (copy)', 'Mail']);
  await kept.getByRole('button', { name: 'More actions for Mail (copy)', exact: true }).tap();
  await page.getByRole('menuitem', { name: 'Delete' }).tap();
  await expect(titles).toHaveText(['Mail']);
  await kept.getByRole('button', { name: 'Restore Mail (copy)' }).tap();
  await expect(titles).toHaveText(['Mail (copy)', 'Mail']);
  const file = await workbench.download(() => kept.getByRole('button', { name: 'Back up all designs' }).tap());
  const backup: unknown = JSON.parse(file.bytes.toString());
  expect(JSON.stringify(backup)).toContain('Mail (copy)');
  await kept.getByRole('button', { name: 'Open Mail', exact: true }).tap();
  await expect(page.getByLabel(NAME)).toHaveValue('Mail');
});

test('a design is saved by taps @fresh @full', async ({ workbench, page }) => {
  await startFrom(workbench, 'NAS');
  await workbench.waitUntilSaved();
  await page.evaluate(() => Object.defineProperty(window, 'showSaveFilePicker', { value: undefined }));
  await page.getByRole('button', { name: 'File', exact: true }).tap();
  const file = await workbench.download(() =>
    page
      .getByRole('menuitem', { name: /^Save\b/ })
      .first()
      .tap(),
  );
  expect(file.name).toBe('nas.quorate.json');
});

test('a read-only link is looked at on a phone: a server fails by a tap @fresh @full', async ({
  workbench,
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await startFrom(workbench, 'DRBD, single-primary');
  await exportButton(page).tap();
  await page.getByText('More formats and options').tap();
  await page.getByRole('dialog', { name: 'Export' }).getByLabel('Open read-only').tap();
  await page.getByRole('dialog', { name: 'Export' }).getByRole('button', { name: 'Copy link' }).tap();
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('to the clipboard');
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(workbench.figure()).toBeVisible();
  await page.getByRole('tab', { name: 'Simulation' }).tap();
  await workbench.part(testIds.failure).getByRole('button', { name: 'Simulate failure', exact: true }).tap();
  await expect(workbench.failureSteps().first()).toContainText('alice');
  await expectToFit(workbench);
  await workbench.expectAccessibleInAllLooks();
});

test('the theme is chosen by taps @fresh @full', async ({ page }) => {
  await page.goto('./');
  const choose = async (choice: string): Promise<void> => {
    await page.getByRole('button', { name: 'Preferences' }).tap();
    await page.getByRole('menuitemradio', { name: choice, exact: true }).tap();
  };
  await choose('Dark');
  await choose('High contrast');
  await choose('Comfortable');
  const look = await page.evaluate(() => ({ ...document.documentElement.dataset }));
  expect(look).toMatchObject({ theme: 'dark', contrast: 'more', density: 'roomy' });
});
