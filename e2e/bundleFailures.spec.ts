import { test as base } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { example } from './support/examples.ts';
import { expect, test, Workbench } from './support/workbench.ts';

test('a name that cannot be written to a file is reported with a link to its field', async ({ workbench, page }) => {
  const design = example('drbd-single-primary', { 'server-alice': { hostName: 'alice.' } });
  await workbench.openDesign({ ...design, waivers: waived('common/host-name-malformed', 'server-alice') });
  await workbench.openTab('Files');
  await expect(page.getByRole('tabpanel')).toContainText('1 item blocks the bundle.');
  await page.getByRole('button', { name: 'Get ready to deploy…' }).click();
  const list = page.getByRole('region', { name: 'Ready to deploy' });
  await expect(list).toContainText('"alice." is not valid in a configuration file.');
  await expect(list.getByLabel('Hostname')).toHaveValue('alice.');
  await workbench.expectAccessible();
});

base('a worker that does not start is reported, and tried again @full', async ({ page }) => {
  const workbench = new Workbench(page);
  await page.route('**/bundleWorker*', (route) => route.abort());
  await workbench.open();
  await workbench.startFrom('NAS');
  await workbench.openTab('Files');
  const alert = workbench.part(testIds.files).getByRole('alert');
  await expect(alert).toContainText('Bundle generation failed.');
  await page.unroute('**/bundleWorker*');
  await alert.getByRole('button', { name: 'Try again' }).click();
  await expect(page.getByRole('tree', { name: 'Bundle files' })).toBeVisible();
});

function waived(ruleId: string, elementId: string): object {
  return { [`${ruleId} ${elementId}`]: { ruleId, elementId, reason: 'a lab' } };
}
