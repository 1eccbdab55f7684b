import { testIds } from '../src/app/ui/testIds.ts';
import { restOf } from './support/gestures.ts';
import { expectToFit, PHONE, show, startFrom, tapOutline } from './support/phone.ts';
import { Fingers } from './support/touchInput.ts';
import { example } from './support/examples.ts';
import { expect, exportButton, test, type Workbench } from './support/workbench.ts';

test.use(PHONE);

test('the tour works by taps, and opens each pane that a phone shows separately', async ({ workbench, page }) => {
  await page.getByRole('region', { name: 'Tour' }).getByRole('button', { name: 'Take the tour' }).tap();
  const card = workbench.part(testIds.tour);
  await expect(card.getByRole('heading')).toHaveText('Build');
  await expect(workbench.part(testIds.palette)).toBeInViewport();
  for (const title of ['Draw', 'Connect']) {
    await card.getByRole('button', { name: 'Next' }).tap();
    await expect(card.getByRole('heading')).toHaveText(title);
    await expect(workbench.part(testIds.diagram)).toBeInViewport();
  }
  await card.getByRole('button', { name: 'Next' }).tap();
  await expect(workbench.part(testIds.inspector)).toBeInViewport();
  await expectToFit(workbench);
  for (const title of ['Check', 'Simulate', 'Generate']) {
    await card.getByRole('button', { name: 'Next' }).tap();
    await expect(card.getByRole('heading')).toHaveText(title);
    await expect(card).toBeInViewport({ ratio: 1 });
  }
  await card.getByRole('button', { name: 'Get started' }).tap();
  await expect(card).toHaveCount(0);
});

test('a SAN is added by a wizard and undone, and an element is renamed, by taps @full', async ({ workbench, page }) => {
  await startFrom(workbench, 'NAS');
  await page.getByRole('button', { name: 'Templates' }).tap();
  await page.getByRole('menuitem', { name: /^Insert into this design/ }).tap();
  const dialog = page.getByRole('dialog', { name: 'Insert into this design' });
  await dialog.locator('label').filter({ hasText: /^SAN/ }).tap();
  await dialog.getByRole('textbox', { name: 'Servers', exact: true }).fill('3');
  await expectToFit(workbench);
  await dialog.getByRole('button', { name: 'Insert' }).tap();
  await expect(dialog).toHaveCount(0);
  await tapOutline(workbench);
  const count = workbench.part(testIds.outline).getByRole('treeitem', { name: /, Server/ });
  const added = await count.count();
  await page.getByRole('button', { name: /^Undo:/ }).tap();
  await expect.poll(() => count.count()).toBe(added - 3);
  await tapOutline(workbench);
  await expect(count).toHaveCount(0);
  const diagram = await workbench.part(testIds.diagram).boundingBox();
  expect(diagram?.height, 'most of the screen is for what is built').toBeGreaterThan(PHONE.viewport.height * 0.6);

  const fingers = await Fingers.on(page);
  await fingers.hold(await restOf(workbench.box(/^OS Disk, Disk in Kolab Server 1/)));
  await workbench.part(testIds.menu).getByRole('menuitem', { name: 'Rename' }).tap();
  const name = page.getByRole('textbox', { name: 'New name for OS Disk' });
  const box = await name.boundingBox();
  expect(box?.height, 'what is typed is read, however small the box is').toBeGreaterThanOrEqual(40);
  expect((box?.x ?? -1) >= 0 && (box?.x ?? 0) + (box?.width ?? 0) <= 390).toBe(true);
  await name.fill('system');
  await page.keyboard.press('Enter');
  await expect(workbench.box(/^system, Disk in Kolab Server 1/)).toBeVisible();
});

test('a failure is simulated and the image is saved by taps @full', async ({ workbench, page }) => {
  await startFrom(workbench, 'DRBD, single-primary');
  await show(workbench, 'Details');
  await page.getByRole('tab', { name: 'Simulation' }).tap();
  await workbench.part(testIds.failure).getByRole('button', { name: 'Simulate failure', exact: true }).tap();
  await expect(workbench.failureSteps().first()).toContainText('alice');
  await show(workbench, 'Diagram');
  await expect(workbench.drawn(/^(alice|bob), failed/)).toBeVisible();
  await expectToFit(workbench);
  await exportButton(page).tap();
  await page.getByText('More formats and options').tap();
  const exporting = page.getByRole('dialog', { name: 'Export' });
  const { name, bytes } = await workbench.download(() => exporting.getByRole('button', { name: 'Download PNG' }).tap());
  expect(name).toBe('drbd-single-primary.png');
  expect(bytes.subarray(1, 4).toString('latin1')).toBe('PNG');
  await expectToFit(workbench);
  await exporting.getByRole('button', { name: 'Close' }).tap();
});

test('a finger pans the diagram, and a tap shows the fields of the element @full', async ({ workbench, page }) => {
  await startFrom(workbench, 'DRBD, single-primary');
  const fingers = await Fingers.on(page);
  await show(workbench, 'Diagram');
  const master = workbench.drawn(/^Data Disk, .*Primary/).first();
  const before = await restOf(master);
  await fingers.drag(before, { x: before.x + 40, y: before.y + 50 });
  await expect.poll(async () => Math.round((await restOf(master)).y - before.y)).toBe(50);
  await page.getByRole('button', { name: 'Fit diagram' }).tap();
  await expect.poll(async () => Math.round((await restOf(master)).y - before.y)).toBe(0);
  await master.tap();
  await show(workbench, 'Details');
  await expect(workbench.part(testIds.inspector).getByLabel('Name', { exact: true })).toHaveValue('Data Disk');
  await show(workbench, 'Diagram');
  const menu = workbench.part(testIds.menu);
  await fingers.hold(await restOf(master));
  await menu.getByRole('menuitem', { name: 'Simulate failure' }).tap();
  await expect(workbench.drawn(/^Data Disk, .*failed/)).toBeVisible();
  await fingers.hold(await restOf(workbench.drawn(/^Data Disk, .*failed/)));
  await menu.getByRole('menuitem', { name: 'Rename' }).tap();
  await page.getByRole('textbox', { name: 'New name for Data Disk' }).fill('Mail');
  await page.keyboard.press('Enter');
  await expect(workbench.box(/^Mail, Disk/)).toBeVisible();
});

test('a tap on a badge shows the findings that it counts @full', async ({ workbench, page }) => {
  await workbench.openDesign(example('drbd-single-primary', { 'drbd-kolab': { protocol: 'A' } }));
  const findings = page.getByRole('tab', { name: /^Findings/ });
  const badgeIn = (part: string): ReturnType<Workbench['part']> =>
    workbench.part(part).locator(`[data-test="${testIds.findingsBadge}"]`).first();
  await tapOutline(workbench);
  for (const part of [testIds.outline, testIds.diagram]) {
    await show(workbench, 'Diagram');
    await badgeIn(part).tap();
    await expect(findings).toHaveAttribute('aria-selected', 'true');
    await expect(workbench.part(testIds.finding).first()).toBeInViewport();
    await page.getByRole('tab', { name: 'Inspector' }).tap();
  }
});
