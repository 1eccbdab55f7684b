import { testIds } from '../src/app/ui/testIds.ts';
import { manyPairs } from './support/examples.ts';
import { expect, test, type Workbench } from './support/workbench.ts';

async function downtimeOf(workbench: Workbench): Promise<number> {
  await expect(workbench.part(testIds.resilience)).toHaveAttribute('aria-busy', 'false');
  return parseFloat((await workbench.part(testIds.downtime).textContent()) ?? '');
}

test('an architect finds the single point of failure, fixes it, compares with GlusterFS and exports the review', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.openTab('Resilience');
  const client = page
    .getByRole('list', { name: 'Single points of failure' })
    .getByRole('listitem')
    .filter({ hasText: 'client network' });
  await expect(client).toBeVisible();
  const before = await downtimeOf(workbench);
  await client.getByRole('button', { name: 'Show in diagram' }).click();
  await expect(workbench.part(testIds.singlePointMark).first()).toBeVisible();
  await workbench.expectAccessible(testIds.resilience);

  await client.getByRole('button', { name: 'Add two redundant switches' }).click();
  await expect.poll(() => downtimeOf(workbench)).toBeLessThan(before / 2);

  await page.getByRole('button', { name: 'Compare…' }).click();
  await page.getByLabel('Add a template').selectOption('glusterfs');
  const row = workbench.documentPreview().getByRole('row', { name: /^Is stopped by/ });
  await expect(row.getByRole('cell').nth(2)).toContainText('storage network');
  await expect(row.getByRole('cell').nth(1)).not.toContainText('storage network');
  await page.keyboard.press('Escape');

  await (await workbench.openDocument()).getByLabel('Appendix').check();
  const preview = workbench.documentPreview();
  await expect(preview.getByRole('heading', { level: 2 }).last()).toHaveText('Appendix: all failures');
  await expect(
    preview
      .locator('section')
      .last()
      .getByRole('row', { name: /^Switch 1 Switch 2/ })
      .first(),
  ).toBeVisible();
});

test('a cell plays its scenario step by step, and an assumption changes the estimate @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.openTab('Resilience');
  await page.getByRole('button', { name: /^IMAP if alice fails: \d+ s pause, then degraded/ }).click();
  const player = page.getByRole('region', { name: 'Scenario' });
  await expect(player.getByRole('status')).toHaveText('alice fails.');
  await expect(workbench.drawn(/^Data Disk, 500 GiB, .*Primary, in bob/)).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(player).toContainText('Step 2 of');
  await player.getByRole('button', { name: 'Outcome' }).click();
  await expect(player.getByRole('status')).toHaveText('Status of IMAP: degraded.');
  await player.getByRole('button', { name: 'End scenario' }).click();
  await expect(workbench.drawn(/^Data Disk, 500 GiB, .*Primary, in alice/)).toBeVisible();

  const before = await downtimeOf(workbench);
  await page.getByLabel('Failovers that succeed').fill('50');
  await expect.poll(() => downtimeOf(workbench)).toBeGreaterThan(before + 20);
});

test('ending a scenario brings back the failures that the user had simulated', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.openTab('Simulation');
  await page.getByLabel('Element to fail').selectOption({ label: 'alice' });
  await page.getByRole('button', { name: 'Simulate failure', exact: true }).click();
  const failedOver = workbench.drawn(/^Data Disk, 500 GiB, .*Primary, in bob/);
  await expect(failedOver).toBeVisible();
  await workbench.openTab('Resilience');
  await page.getByRole('button', { name: /^IMAP if bob fails/ }).click();
  await expect(workbench.drawn(/^Data Disk, 500 GiB, .*Primary, in alice/)).toBeVisible();
  await page.getByRole('button', { name: 'End scenario' }).click();
  await expect(failedOver).toBeVisible();
});

test('a long analysis shows its progress and can be canceled @full', async ({ workbench, page }) => {
  await workbench.startFrom('Kolab on all of them');
  await workbench.openTab('Resilience');
  await page.getByLabel('Failures at once').selectOption('3');
  await expect.poll(() => page.getByRole('progressbar', { name: 'Analyzing' }).getAttribute('value')).not.toBe('0');
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByText('The analysis was canceled.')).toBeVisible();
  await expect.poll(() => page.workers().filter((worker) => /resilience/.test(worker.url())).length).toBe(0);
});

test('the connection between two sites is cut, and then a whole site is cut off', async ({ workbench, page }) => {
  await workbench.startFrom('Two sites and a quorum device');
  await workbench.openTab('Simulation');
  const events = page.getByRole('list', { name: 'Events' });
  await page.getByLabel('Location or server to cut off').selectOption({ label: 'North' });
  await page.getByLabel('Cut off from', { exact: true }).selectOption({ label: 'South' });
  await page.getByRole('button', { name: 'Cut connection' }).click();
  await expect(events).toContainText('North is cut off from South');
  await expect(events).toContainText('alice fences bob using watchdog.');
  await expect(workbench.drawn(/^North, cut off from South/)).toBeVisible();
  await expect(page.getByRole('button', { name: 'Reconnect' })).toBeVisible();
  await workbench.expectAccessible(testIds.failure);

  await page.getByRole('button', { name: 'Reset', exact: true }).click();
  await workbench.drawn(/^alice,/).focus();
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Cut off from the network' }).click();
  await expect(events).toContainText('bob fences alice using fence_alice.');
});

test('a long failure matrix scrolls to its last row, whose failure can be played @full', async ({
  workbench,
  page,
}) => {
  const design = JSON.parse(JSON.stringify(manyPairs(1)));
  const disk = Object.values(design.elements).find(({ type }) => type === 'disk');
  for (let at = 0; at < 160; at += 1) {
    const id = `spare-${at}`;
    design.elements[id] = { ...disk, id, name: id, order: 1_000 + at, purpose: 'os', device: `/dev/disk/by-id/${id}` };
  }
  await workbench.open();
  await workbench.openDesign(design);
  await workbench.openTab('Resilience');
  const matrix = page.getByRole('table', { name: 'Failure matrix' });
  await matrix.scrollIntoViewIfNeeded();
  const count = Number(await matrix.getAttribute('aria-rowcount'));
  expect(count).toBeGreaterThan(160);
  const last = matrix.locator(`[aria-rowindex="${count}"]`);
  await expect(last).toHaveCount(0);
  await matrix.locator('..').evaluate((box) => box.scrollTo(0, box.scrollHeight));
  await last.getByRole('button').first().click();
  await expect(page.getByRole('region', { name: /^Scenario/ })).toBeVisible();
});
