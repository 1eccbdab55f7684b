import { testIds } from '../src/app/ui/testIds.ts';
import { example } from './support/examples.ts';
import { expect, test } from './support/workbench.ts';

test('the findings of an earlier design do not enable the download of a bundle @fresh', async ({ workbench, page }) => {
  await page.clock.install();
  await workbench.openDesign(example('drbd-cross-link', { 'drbd-imap': { port: 7788 }, 'drbd-ldap': { port: 7788 } }));
  await workbench.openTab('Findings');
  await workbench.part(testIds.findings).getByTitle('Preview the fix before applying it').first().click();
  await page.getByRole('button', { name: 'Apply' }).click();
  const count = workbench.part(testIds.findingsCount);
  await expect(count).toContainText('0 errors');
  const open = page.getByRole('button', { name: 'Download bundle…' });
  const download = page.getByRole('dialog').getByRole('button', { name: 'Download', exact: true });
  await open.click();
  await expect(download).toBeEnabled();
  await page.keyboard.press('Escape');

  // While the clock is paused, the check after an edit does not start.
  await page.clock.pauseAt(Date.now() + 600_000);
  await workbench.part(testIds.undo).dispatchEvent('click');
  await expect(count).toContainText('0 errors');
  await open.dispatchEvent('click');
  await expect(download).toBeDisabled();

  await page.clock.resume();
  await expect(count).toContainText('1 error');
  await expect(download).toBeDisabled();
});
