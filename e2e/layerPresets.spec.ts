import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

test('a preset view is chosen in the settings or by a command, and undone', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const about = workbench.part(testIds.inspector).getByLabel('Preset', { exact: true });
  await expect(about.locator('option:checked')).toHaveText('Custom');
  await expect(workbench.drawn(/^192\.0\.2\.10/)).toHaveCount(0);
  await about.focus();
  await about.selectOption({ label: 'Network: networks and addresses' });
  await expect(workbench.drawn(/192\.0\.2\.10/).first()).toBeVisible();
  await expect(workbench.drawn(/^IPMI fencing, .*in alice/)).toHaveCount(0);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('diagram locations');
  await page.keyboard.press('Enter');
  await expect(workbench.drawn(/^IPMI fencing, .*in alice/).first()).toBeVisible();
  await expect(about.locator('option:checked')).toHaveText('Locations, power and fencing');
  await page.getByRole('button', { name: /^Undo: Show locations, power and fencing/ }).click();
  await page.getByRole('button', { name: /^Undo: Show network/ }).click();
  await expect(about.locator('option:checked')).toHaveText('Custom');
});
