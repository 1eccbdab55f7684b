import { testIds } from '../src/app/ui/testIds.ts';
import { example } from './support/examples.ts';
import { expect, test } from './support/workbench.ts';

const RESOURCE = 'hosts/alice/etc/drbd.d/kolab.res';

test('an engineer maximizes the panel for a long file, and restores it', async ({ workbench, page }) => {
  await workbench.openDesign(example('drbd-single-primary'));
  await workbench.openTab('Files');
  await workbench.openBundleFile(RESOURCE);
  const figure = workbench.part(testIds.diagram);
  const text = workbench.part(testIds.fileText);
  const height = async (): Promise<number> => (await text.boundingBox())?.height ?? 0;
  await expect(figure).toBeVisible();
  const small = await height();

  await page.getByRole('button', { name: 'Maximize panel' }).click();
  await expect(figure).toBeHidden();
  await expect.poll(height).toBeGreaterThan(2 * small);

  await workbench.reloadInFullRun();
  await expect(page.getByRole('button', { name: 'Restore panel' })).toBeVisible();
  await expect(figure).toBeHidden();

  await page.keyboard.press('Control+k');
  await page.keyboard.type('hide the diagram');
  await page.keyboard.press('Enter');
  await expect(figure).toBeVisible();
  await expect(page.getByRole('button', { name: 'Maximize panel' })).toBeVisible();
});
