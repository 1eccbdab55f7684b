import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

test('a production example opens from the start page by keyboard, with nothing to fix', async ({ workbench, page }) => {
  const gallery = workbench.part(testIds.start).getByRole('region', { name: 'Production examples' });
  await expect(gallery.getByRole('button')).toHaveCount(12);
  const card = gallery.getByRole('button', { name: /^Kolab on all of them/ });
  await expect(card).toContainText('5 servers');
  await card.press('Enter');
  await expect(workbench.drawn(/^Data Disk, .*Secondary, in bob/)).toBeVisible();
  await workbench.openTab('Findings');
  await expect(page.getByRole('tabpanel')).toContainText('0 errors 0 warnings');
});
