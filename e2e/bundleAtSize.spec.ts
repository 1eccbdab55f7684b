import { testIds } from '../src/app/ui/testIds.ts';
import { example, manyPairs } from './support/examples.ts';
import { expect, test, type Workbench } from './support/workbench.ts';

test('the page stays responsive while a worker builds the bundle of a hundred servers @fresh @full', async ({
  workbench,
  page,
}) => {
  await workbench.openDesign(manyPairs(50));
  await expect(workbench.figure()).toBeVisible();
  await workbench.openTab('Files');
  const bar = workbench.part(testIds.files).getByRole('progressbar');
  await expect(bar).toBeVisible();
  const row = workbench.part(testIds.outline).getByRole('treeitem').first();
  await row.click();
  await expect(row).toHaveAttribute('aria-selected', 'true');
  await expect(bar).toBeVisible();
  const shown = await page.evaluate(
    () =>
      new Promise<number[]>((resolve) => {
        const values: number[] = [];
        const tick = (): void => {
          const progress = document.querySelector('progress');
          if (progress) values.push(progress.value);
          if (progress) requestAnimationFrame(tick);
          else resolve(values);
        };
        requestAnimationFrame(tick);
      }),
  );
  // One frame for each value would mean that the page had only waited.
  expect(shown.length).toBeGreaterThan(30);
  expect(new Set(shown).size).toBeGreaterThan(5);
  expect(shown).toEqual(shown.toSorted((a, b) => a - b));
  await expect(workbench.part(testIds.files)).toContainText(/\d{3} files/);
  await workbench.part(testIds.fileSearch).fill('address 10.49.');
  await expect(workbench.part(testIds.fileHits)).toContainText('hosts/alice49/');
});

test('a newer design supersedes one whose bundle is being built @full', async ({ workbench }) => {
  await workbench.openDesign(manyPairs(50));
  await workbench.openTab('Files');
  await expect(workbench.part(testIds.files).getByRole('progressbar')).toBeVisible();
  await workbench.openDesign(example('nas'));
  await expect(workbench.part(testIds.files).getByRole('progressbar')).toHaveCount(0);
  await expectBundleOfNas(workbench);
});

test('a newer design does not wait for a bundle that is never finished @fresh @full', async ({ workbench, page }) => {
  const silentWorker = { contentType: 'text/javascript', body: 'onmessage = () => {};' };
  await page.route('**/bundleWorker*', (route) => route.fulfill(silentWorker), { times: 1 });
  const firstWorker = page.waitForEvent('worker', (worker) => worker.url().includes('bundleWorker'));
  await workbench.openDesign(example('san'));
  await workbench.openTab('Files');
  await firstWorker;
  await expect(workbench.part(testIds.files).getByRole('progressbar')).toBeVisible();
  await workbench.openDesign(example('nas'));
  await expectBundleOfNas(workbench);
  await expect(workbench.part(testIds.files).getByRole('progressbar')).toHaveCount(0);
});

/** Uses the search, because the number of files decides whether the tree shows the hosts. */
async function expectBundleOfNas(workbench: Workbench): Promise<void> {
  await workbench.part(testIds.fileSearch).fill('no_subtree_check');
  await expect(workbench.part(testIds.fileHits)).toContainText('hosts/nas1/');
}
