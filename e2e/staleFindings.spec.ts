import { testIds } from '../src/app/ui/testIds.ts';
import { example } from './support/examples.ts';
import { expect, exportButton, test } from './support/workbench.ts';

test('the findings of an earlier design do not enable the download of a bundle @fresh', async ({ workbench, page }) => {
  await page.clock.install();
  await workbench.openDesign(example('drbd-cross-link', { 'drbd-imap': { port: 7788 }, 'drbd-ldap': { port: 7788 } }));
  await workbench.openTab('Findings');
  await workbench.part(testIds.findings).getByTitle('Preview the fix before applying it').first().click();
  await page.getByRole('button', { name: 'Apply' }).click();
  const count = workbench.part(testIds.findingsCount);
  await expect(count).toContainText('0 errors');
  const openExport = exportButton(page);
  const download = page.getByRole('dialog').getByRole('button', { name: /^Download.*bundle/ });
  await openExport.click();
  await expect(download).toBeEnabled();
  await page.keyboard.press('Escape');

  // While the clock is paused, the check after an edit does not start.
  await page.clock.pauseAt(Date.now() + 600_000);
  await workbench.part(testIds.undo).dispatchEvent('click');
  await openExport.dispatchEvent('click');
  await expect(download).toBeDisabled();
  await expect(count).toContainText('0 errors');

  await page.clock.resume();
  await expect(count).toContainText('1 error');
  await expect(download).toBeDisabled();
});
