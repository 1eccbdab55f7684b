import { expect, test } from './workbench.ts';

/** What the help and the list of commands say of some keys. */
const KEYS: Readonly<Record<string, string>> = {
  Redo: 'Ctrl+Shift+Z or Ctrl+Y',
  'Select all links': 'Ctrl+Shift+E',
  'Save as…': 'Ctrl+Shift+S',
  'Next finding': 'F8',
  'Group into…': 'Ctrl+G',
};

test('the help says which keys do what, and the list of commands names the same ones', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await page.getByRole('button', { name: 'Help and shortcuts' }).click();
  const help = page.getByRole('dialog', { name: 'Help and shortcuts' });
  await expect(help).toContainText('All data stays in this browser.');
  const keysOf = (what: string) =>
    help
      .getByRole('term')
      .filter({ hasText: new RegExp(`^${what}$`) })
      .locator('xpath=following-sibling::dd[1]');
  for (const [what, keys] of Object.entries(KEYS)) await expect(keysOf(what)).toHaveText(keys);
  await expect(keysOf('Replicate a data disk')).toHaveText('Drag a data disk onto another');
  await expect(keysOf('Explain the impact, with references')).toHaveText('E');
  await expect(keysOf('Go to the next or previous match')).toHaveText('F3, Shift+F3');
  await page.keyboard.press('Escape');

  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog', { name: 'Commands' });
  for (const [what, keys] of Object.entries(KEYS)) {
    await dialog.getByRole('combobox').fill(what);
    await expect(dialog.getByRole('option').first()).toHaveText(what + keys.replace(/ or .*/, ''));
  }
});
