import { outlineTestId, testIds } from '../src/app/ui/testIds.ts';
import { BROKEN, dialog, group, groupBy, openFindings, PORT, PROTOCOL, SAME_PORT } from './support/findings.ts';
import { expect, test } from './support/workbench.ts';

test('a finding is found, explained and fixed, and the fix is undone', async ({ workbench, page }) => {
  await openFindings(workbench, BROKEN);
  const finding = workbench.finding(PROTOCOL);
  await finding.getByRole('button', { name: 'Explain' }).click();
  const page1 = finding.locator(`[data-test="${testIds.explanation}"]`);
  for (const heading of ['Description', 'Impact', 'Incorrect', 'Correct', 'References'])
    await expect(page1.getByRole('heading', { name: heading, exact: true })).toBeVisible();
  await expect(page1.getByRole('link').first()).toHaveAttribute('href', /^https:/);
  await finding.getByRole('button', { name: 'Explain' }).click();
  await expect(page1).toHaveCount(0);

  await finding.getByRole('button', { name: /to protocol C/ }).click();
  const preview = dialog(page);
  await expect(preview).toContainText('Preview changes');
  await expect(preview.locator('dl')).toContainText(/Protocol.*A \(asynchronous\).*C \(synchronous\)/s);
  await expect(preview).toContainText(/Resolves \d+ findings?/);
  await preview.getByRole('button', { name: 'Cancel' }).click();
  await expect(finding).toBeVisible();
  await finding.getByRole('button', { name: /to protocol C/ }).click();
  await dialog(page).getByRole('button', { name: 'Apply' }).click();
  await expect(finding).toHaveCount(0);
  await expect(workbench.part(testIds.status)).toContainText('Set ');
  await workbench.part(testIds.undo).click();
  await expect(finding).toBeVisible();
});

test('a finding is waived, the waiver is removed, and so is an unused one', async ({ workbench, page }) => {
  await openFindings(workbench, BROKEN);
  const before = await workbench.countFindings();
  const finding = workbench.finding(PROTOCOL);
  const waive = async (): Promise<void> => {
    await finding.getByRole('button', { name: 'Waive…' }).click();
    await dialog(page).getByRole('textbox').fill('A lab without data.');
    await dialog(page).getByRole('button', { name: 'Waive', exact: true }).click();
  };
  await waive();
  await expect(finding).toHaveCount(0);
  expect(await workbench.countFindings()).toBe(before - 1);
  await group(workbench, 'Waived').getByRole('button').click();
  await expect(finding).toContainText('Waived: A lab without data.');
  await finding.getByRole('button', { name: 'Remove waiver' }).click();
  expect(await workbench.countFindings()).toBe(before);
  await waive();
  await page
    .getByRole('toolbar', { name: 'Show' })
    .getByRole('button', { name: /waived/ })
    .click();
  await expect(group(workbench, 'Waived')).toHaveCount(0);

  await workbench
    .part(testIds.outline)
    .getByRole('treeitem', { name: /DRBD resource/ })
    .first()
    .click();
  await workbench.part(testIds.inspector).getByLabel('Protocol').selectOption('C');
  await workbench.openTab('Findings');
  const unused = workbench.finding('common/waiver-unused');
  await expect(unused).toContainText(PROTOCOL);
  await unused.getByRole('button', { name: /Remove the unused waiver/ }).click();
  await expect(dialog(page)).toContainText(/Waiver of drbd\/dual-primary-needs-protocol-c.*A lab without data/s);
  await dialog(page).getByRole('button', { name: 'Apply' }).click();
  await expect(unused).toHaveCount(0);
});

test('groups have counts and fold; all findings of a rule are fixed as one step', async ({ workbench, page }) => {
  await openFindings(workbench, SAME_PORT);
  await groupBy(page, 'By rule');
  const ports = group(workbench, PORT);
  await expect(workbench.finding(PORT)).toHaveCount(2);
  await expect(ports).toContainText(/2\s*errors/);
  await ports.getByRole('button', { expanded: true }).click();
  await expect(workbench.finding(PORT)).toHaveCount(0);
  await ports.getByRole('button', { name: /Fix all/ }).click();
  await expect(dialog(page).locator('dl')).toContainText(/TCP port.*7788/s);
  await dialog(page).getByRole('button', { name: 'Apply' }).click();
  await expect(ports).toHaveCount(0);
  await workbench.part(testIds.undo).click();
  await expect(ports).toHaveCount(1);
  await groupBy(page, 'By element');
  await expect(group(workbench, /^ldap DRBD resource/)).toHaveCount(1);
});

test('all that can be fixed is shown first and fixed as one step', async ({ workbench, page }) => {
  await openFindings(workbench, SAME_PORT);
  await expect(workbench.finding(PORT)).toHaveCount(1);
  await groupBy(page, 'By element');
  const all = page.getByRole('search', { name: 'Findings' }).getByRole('button', { name: 'Fix all…' });
  await all.click();
  await expect(dialog(page)).toContainText('Resolves 2 findings');
  await dialog(page).getByRole('button', { name: 'Apply' }).click();
  await expect(workbench.finding(PORT)).toHaveCount(0);
  await workbench.part(testIds.undo).click();
  await expect(workbench.finding(PORT)).toHaveCount(2);
});

test('waived findings are shown in the status bar, in the inspector and before the download of a bundle', async ({
  workbench,
  page,
}) => {
  await openFindings(workbench, BROKEN);
  await workbench.finding(PROTOCOL).getByRole('button', { name: 'Waive…' }).click();
  await dialog(page).getByRole('textbox').fill('A lab without data.');
  await dialog(page).getByRole('button', { name: 'Waive', exact: true }).click();
  await expect(workbench.part(testIds.findingsCount)).toContainText('1 waived');
  await page.locator(`[data-test="${outlineTestId('drbd-data')}"]`).click();
  const waived = workbench.part(testIds.inspector).getByRole('list', { name: 'Waived findings' });
  await expect(waived.getByRole('listitem')).toHaveText(/Waived: A lab without data\./);
  await page.getByRole('banner').getByRole('button', { name: 'Download bundle…' }).click();
  await expect(
    page.getByRole('dialog', { name: 'Download bundle' }).getByRole('list', { name: 'Waived findings' }),
  ).toContainText('A lab without data.');
});
