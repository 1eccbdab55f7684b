import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

test('the text description opens by keyboard and reflects a simulated failure @full', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const dialog = page.getByRole('dialog', { name: 'Topology description' });
  const sentences = dialog.getByRole('listitem');
  const open = async (): Promise<void> => {
    await page.keyboard.press('Control+k');
    await page.keyboard.type('describe');
    await page.keyboard.press('Enter');
  };
  await open();
  await expect(sentences.first()).toHaveText(
    'alice is primary for kolab; bob is secondary and cannot read its replica.',
  );
  await workbench.expectAccessibleInAllLooks();
  await page.keyboard.press('Escape');
  await workbench.openTab('Simulation');
  await workbench.part(testIds.failure).getByRole('button', { name: 'Simulate failure', exact: true }).click();
  await open();
  await expect(sentences.first()).toHaveText('bob is primary for kolab; alice is down.');
  await expect(dialog).toContainText('bob is promoted for kolab.');
});

test('the legend lists the symbols in the diagram, and links to the text description', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await page.getByRole('button', { name: 'Legend' }).click();
  const legend = page.getByRole('list', { name: 'Legend' });
  await expect(legend).toContainText('standby');
  await expect(legend).not.toContainText('failed');
  await workbench.openTab('Simulation');
  await workbench.part(testIds.failure).getByRole('button', { name: 'Simulate failure', exact: true }).click();
  await expect(legend).toContainText('failed');
  await workbench.expectAccessible(testIds.diagram);
  await page.getByRole('button', { name: 'Describe' }).click();
  await expect(page.getByRole('dialog', { name: 'Topology description' })).toContainText('alice is down.');
});
