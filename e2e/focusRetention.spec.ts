import { testIds } from '../src/app/ui/testIds.ts';
import { restOf } from './support/gestures.ts';
import { expect, test } from './support/workbench.ts';

test('the focus stays near a removed finding, box or editor', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.showLayers();
  await workbench.openTab('Findings');
  const finding = workbench.finding('cluster/two-members-without-quorum-device').getByRole('button').first();
  await workbench.box(/^kolab, Cluster/).click({ position: { x: 40, y: 8 } });
  await finding.focus();
  await page.keyboard.press('Delete');
  await expect(finding, 'keys of a list delete no element').toBeFocused();
  await page.keyboard.press('Control+x');
  await expect(finding).toHaveCount(0);
  const focused = page.locator(':focus');
  await expect(focused).toHaveCount(1);
  expect(
    await focused.evaluate((element, details) => element.closest(`[data-test="${details}"]`) !== null, testIds.details),
  ).toBe(true);

  await page.keyboard.press('Control+z');
  await workbench.box(/^kolab, Cluster/).focus();
  await page.keyboard.press('Delete');
  await expect(workbench.part(testIds.diagram).locator(':focus')).toHaveCount(1);
  for (let step = 0; step < 3; step += 1) await page.keyboard.press('Control+z');
  await expect(workbench.part(testIds.start)).toBeVisible();
  await expect(page.locator('main :focus')).toHaveCount(1);
});

test('what the arrow keys lead to is in sight, however large the diagram is shown', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, cross-link');
  await workbench.showLayers();
  const diagram = workbench.part(testIds.diagram);
  const start = workbench.box(/, Server/).first();
  for (let times = 0; times < 5; times += 1) await diagram.getByRole('button', { name: 'Zoom in' }).click();
  await start.focus();
  for (let step = 0; step < 8; step += 1) {
    await page.keyboard.press('ArrowDown');
    await expect(start).not.toBeFocused();
    await expect(diagram.locator(':focus'), `step ${step}`).toBeInViewport();
  }
});

test('the focus comes back from the full screen', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  const box = workbench.box(/^Kolab Server 2, Server/);
  await box.focus();
  await page.keyboard.press('Alt+Shift+F');
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
  await page.keyboard.press('Alt+Shift+F');
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(false);
  await expect(box).toBeFocused();
});

test('a dialog that a menu has opened gives the focus back to the button of the menu, each time', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('NAS');
  const file = page.getByRole('button', { name: 'File', exact: true });
  for (const entry of ['Paste text…', 'Version history…', 'Paste text…']) {
    await file.focus();
    await page.keyboard.press('Enter');
    await page.getByRole('menuitem', { name: entry }).focus();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(file).toBeFocused();
  }
});

test('what is chosen from the menu of an element leaves the focus where the element was', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('NAS');
  const box = workbench.box(/^Kolab Server 2, Server/);
  const choose = async (name: string): Promise<void> => {
    await expect(page.locator('[role="menu"]:focus-within')).toBeVisible();
    await page.getByRole('menuitem', { name }).press('Enter');
  };
  for (const entry of ['Link to… Alt+L', 'Move to… Alt+Shift+M']) {
    await box.focus();
    await page.keyboard.press('Shift+F10');
    await choose(entry);
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(box).toBeFocused();
  }
  await page.keyboard.press('Shift+F10');
  await choose('Delete Del');
  await expect(box).toHaveCount(0);
  await expect(workbench.part(testIds.diagram).locator(':focus')).toHaveCount(1);

  const row = page.getByRole('treeitem', { name: /^Kolab Server 1,.* Server/ });
  await row.focus();
  await page.keyboard.press('Shift+F10');
  await choose('Delete Del');
  await expect(row).toHaveCount(0);
  await expect(workbench.part(testIds.outline).locator(':focus')).toHaveCount(1);
});

test('a menu that scrolls under a resting pointer keeps the focus on its item', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await page.setViewportSize({ width: 1440, height: 600 });
  const box = workbench.box(/^Kolab Server 2, Server/);
  await box.focus();
  await page.keyboard.press('Shift+F10');
  const hovered = page.getByRole('menuitem', { name: 'Add a mount' });
  await hovered.hover();
  await expect(hovered).toBeFocused();
  // Assistive technology moves the focus without a key.
  const last = page.getByRole('menuitem', { name: 'Delete Del' });
  await last.focus();
  await expect.poll(() => hovered.evaluate((item) => item.matches(':hover'))).toBe(false);
  await expect(last).toBeFocused();

  await hovered.hover();
  await page.mouse.move(0, 0);
  await expect(hovered, 'a pointer that moves away takes the highlight with it').not.toBeFocused();
});

test('the focus stays with the designs of the start page', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await page.getByRole('button', { name: 'Designs' }).click();
  const designs = workbench.part(testIds.keptDesigns);
  const choose = async (entry: string): Promise<void> => {
    await designs
      .getByRole('button', { name: /^More actions for NAS/ })
      .first()
      .focus();
    await page.keyboard.press('Enter');
    await page.getByRole('menuitem', { name: entry }).press('Enter');
  };
  await choose('Duplicate');
  await expect(designs.getByRole('listitem')).toHaveCount(2);
  await expect(designs.getByRole('button', { name: /^More actions for NAS/ }).nth(1)).toBeFocused();
  await choose('Rename');
  await page.keyboard.type('Storage');
  await page.keyboard.press('Enter');
  const renamed = designs.getByRole('listitem').filter({ hasText: 'Storage' });
  await expect(renamed.getByRole('button', { name: /^More/ })).toBeFocused();
  await choose('Delete');
  const cards = designs.getByRole('listitem').filter({ has: page.getByRole('heading') });
  await expect(cards).toHaveCount(1);
  await expect(cards.locator(':focus')).toHaveCount(1);
});

test('a notice stays while it has the focus or the pointer, and gives the focus back @fresh @full', async ({
  workbench,
  page,
}) => {
  await page.clock.install();
  await workbench.startFrom('DRBD, cross-link');
  const row = workbench.part(testIds.outline).getByRole('treeitem').first();
  const dismiss = workbench.part(testIds.status).getByRole('button', { name: 'Dismiss' });
  await row.focus();
  await page.keyboard.press('Control+c');
  await dismiss.focus();
  await page.clock.runFor(30_000);
  await expect(dismiss).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(dismiss).toHaveCount(0);
  await expect(row).toBeFocused();

  await page.keyboard.press('Control+c');
  // On a busy machine, React renders nothing between the arrival and the departure of the pointer. This hides the arrival.
  await page.evaluate(() =>
    addEventListener(
      'pointerout',
      (event) => {
        if ((event.relatedTarget as Element | null)?.closest('[aria-label="Dismiss"]')) event.stopPropagation();
      },
      true,
    ),
  );
  await page.mouse.move(2, 2);
  await dismiss.hover();
  await page.clock.runFor(30_000);
  await expect(dismiss).toBeVisible();
  await page.mouse.move(2, 2);
  await page.clock.runFor(6_000);
  await expect(dismiss).toHaveCount(0);
});

test('a notice undoes its step, and is announced once while a dialog is open', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, cross-link');
  const disk = workbench.part(testIds.outline).getByRole('treeitem', { name: /^OS Disk/ });
  const before = await disk.count();
  await disk.first().click();
  await page.keyboard.press('Delete');
  const undo = workbench.part(testIds.status).getByRole('button', { name: 'Undo', exact: true });
  await undo.press('Enter');
  await expect(disk).toHaveCount(before);
  await expect(undo).toHaveCount(0);
  await expect(page.locator(':focus')).toHaveCount(1);
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('dialog')).toBeVisible();
  await expect(page.getByText('Undone: Delete OS Disk.', { exact: true })).toHaveCount(1);
});

test('Alt+Enter leads into the inspector from any tab, whatever is selected', async ({ workbench, page }) => {
  await workbench.startFrom('GlusterFS');
  const inspector = workbench.part(testIds.inspector);
  const rows = workbench.part(testIds.outline).getByRole('treeitem');
  const selected = workbench.part(testIds.outline).getByRole('treeitem', { selected: true });
  const selections = { 'elements of several types': 'Control+a', nothing: 'Control+Shift+a' };
  for (const [what, key] of Object.entries(selections)) {
    await rows.first().focus();
    await page.keyboard.press(key);
    await expect(selected).toHaveCount(what === 'nothing' ? 0 : await rows.count());
    await workbench.openTab('Findings');
    await page.getByRole('tabpanel', { name: /^Findings/ }).focus();
    await page.keyboard.press('Alt+Enter');
    await expect(inspector.locator(':focus'), what).toHaveCount(1);
  }
});

test('leaving the rename box for another field or menu commits the name and keeps the focus there', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  const title = page.getByLabel('Design name');
  const servers = workbench.part(testIds.outline).getByRole('treeitem', { name: /, Server/ });
  for (const [place, name] of [
    [workbench.box(/^bob, Server/), 'robert'],
    [servers.filter({ hasText: 'robert' }), 'rita'],
  ] as const) {
    await place.focus();
    await page.keyboard.press('F2');
    await page.keyboard.type(name);
    await title.click();
    await page.keyboard.type('sd');
    await expect(title).toBeFocused();
    await expect(servers).toHaveCount(2);
    await expect(servers.filter({ hasText: name })).toBeVisible();
  }
  await servers.filter({ hasText: 'rita' }).focus();
  await page.keyboard.press('F2');
  await page.getByRole('button', { name: 'Templates' }).click();
  await expect(page.getByRole('menuitem', { name: /^GlusterFS/ }).first()).toBeVisible();
  await page.keyboard.press('Escape');
  // A menu gives the focus back a moment after it has closed.
  await expect(page.getByRole('button', { name: 'Templates' })).toBeFocused();

  const box = workbench.box(/^rita, Server/);
  await box.focus();
  await page.keyboard.press('F2');
  await page.keyboard.type('ruth');
  await page.keyboard.press('Tab');
  await expect(workbench.box(/^ruth, Server/)).toBeVisible();
  await expect(page.getByRole('separator', { name: 'Diagram height' }), 'the next tab stop').toBeFocused();

  await workbench.box(/^ruth, Server/).click({ position: { x: 40, y: 8 } });
  const field = workbench.part(testIds.inspector).getByLabel('Name', { exact: true });
  await expect(field).toHaveValue('ruth');
  await field.fill('  ');
  await expect(workbench.part(testIds.inspector)).toContainText('A name is required.');
  await field.press('Escape');
  await expect(workbench.box(/^ruth, Server/)).toBeVisible();
});

test('a notice does not cover the focused element', async ({ workbench, page }) => {
  await workbench.startFrom('Three nodes');
  const rack = workbench.box(/^Rack 1, /);
  await restOf(rack);
  await rack.focus();
  await page.keyboard.press('Alt+Shift+ArrowLeft');
  const notice = page.getByRole('status').filter({ hasText: 'Rack 1 is already at the top level.' });
  await expect(notice).toBeVisible();
  await expect(rack).toBeFocused();
  const rackBox = (await rack.boundingBox())!;
  expect((await restOf(notice)).top, 'it is below the rack').toBeGreaterThan(rackBox.y + rackBox.height);

  // On a phone, the notice takes the place of the status bar, except for the part that has the focus.
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.getByRole('tablist', { name: 'Panels' })).toBeVisible();
  await restOf(rack);
  await rack.press('Alt+Shift+ArrowLeft');
  await expect(notice).toBeVisible();
  const count = workbench.part(testIds.findingsCount);
  await count.focus();
  await expect(count).toBeInViewport({ ratio: 1 });
  const { x, width } = (await count.boundingBox())!;
  expect((await notice.boundingBox())!.x, 'it makes room for the focus').toBeGreaterThan(x + width);
});

test('a cut moves the focus to a neighbor, and the diagram has the same shortcuts', async ({ workbench, page }) => {
  await workbench.startFrom('SAN');
  const controller = workbench.box(/^Controller B, /);
  await controller.click();
  await page.keyboard.press('Control+x');
  await expect(controller).toHaveCount(0);
  await expect(workbench.box(/^Controller A, /)).toBeFocused();
  await page.keyboard.press('Control+z');
  await expect(controller).toBeVisible();

  const rows = workbench.part(testIds.outline).getByRole('treeitem');
  await rows.filter({ hasText: 'Controller B' }).click();
  await page.keyboard.press('Control+x');
  await expect(rows.filter({ hasText: 'Controller B' })).toHaveCount(0);
  await expect(rows.filter({ hasText: 'Controller A' }).last()).toBeFocused();
  await page.keyboard.press('Control+z');

  await workbench.openTab('Findings');
  const lun = workbench.drawn(/^LUN 0/);
  await lun.focus();
  await page.keyboard.press('Enter');
  await expect(lun).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('textbox', { name: 'New name for LUN 0' })).toBeFocused();
  await page.keyboard.press('Escape');
  await lun.focus();
  await page.keyboard.press('Alt+Enter');
  await expect(workbench.part(testIds.inspector).locator(':focus')).toHaveCount(1);
});
