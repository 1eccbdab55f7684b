import type { Locator } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { PHONE, show, smallTargets, startFrom } from './support/phone.ts';
import { expect, test } from './support/workbench.ts';

test.use(PHONE);

test('touch targets have 44 pixels on the start page, in each menu and in dialogs @full', async ({
  workbench,
  page,
}) => {
  const small: Record<string, string[]> = {};
  const measure = async (what: string): Promise<void> => {
    const found = await smallTargets(page);
    if (found.length > 0) small[what] = found;
  };
  const bar = page.getByRole('banner');
  const menu = async (name: string, entry?: string | RegExp): Promise<void> => {
    await bar.getByRole('button', { name, exact: true }).tap();
    await expect(page.getByRole('menu')).toBeVisible();
    if (entry === undefined) {
      await measure(name);
      await page.keyboard.press('Escape');
    } else await page.getByRole('menuitem', { name: entry }).tap();
  };
  const dialog = async (open: () => Promise<void>, ready: (dialog: Locator) => Locator): Promise<void> => {
    await open();
    const shown = page.getByRole('dialog');
    await expect(ready(shown).first()).toBeVisible();
    await measure((await shown.getByRole('heading').first().textContent()) ?? '');
    await shown.getByRole('button', { name: 'Close' }).tap();
    await expect(shown).toHaveCount(0);
  };
  await measure('start page');
  await startFrom(workbench, 'NAS');
  await workbench.waitUntilSaved();
  for (const name of ['File', 'Preferences']) await menu(name);
  await dialog(
    () => menu('File', /^Paste text/),
    (shown) => shown.getByRole('textbox'),
  );
  await dialog(
    () => menu('File', /^Version history/),
    (shown) => shown.getByRole('list', { name: 'Versions' }),
  );
  await dialog(
    () => bar.getByRole('button', { name: 'Commands' }).tap(),
    (shown) => shown.getByRole('option'),
  );
  await dialog(
    () => bar.getByRole('button', { name: 'Help and shortcuts' }).tap(),
    (shown) => shown.getByRole('term'),
  );
  await show(workbench, 'Details');
  for (const tab of ['Findings', 'Simulation', 'DOT', 'Files'] as const) {
    await page.getByRole('tab', { name: new RegExp(`^${tab}`) }).tap();
    await measure(tab);
  }
  await bar.getByRole('button', { name: 'Designs' }).tap();
  await expect(workbench.part(testIds.keptDesigns)).toBeVisible();
  await measure('kept designs');
  expect(small).toEqual({});
});
