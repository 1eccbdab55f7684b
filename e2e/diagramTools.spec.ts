import { testIds } from '../src/app/ui/testIds.ts';
import { dragTo, emptyCorner, handleOf, restOf } from './support/gestures.ts';
import { expect, test } from './support/workbench.ts';

test('a marquee highlights elements during the drag, and selects them on release', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('DRBD, single-primary');
  const from = await emptyCorner(page);
  const area = await restOf(workbench.part(testIds.drawingArea));
  const marked = workbench.selectedBoxes();
  const rows = workbench.part(testIds.outline).getByRole('treeitem', { selected: true });
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(area.x, area.y, { steps: 4 });
  // Nearer to the edge the view would move along.
  await page.mouse.move(2 * area.x - from.x - 60, 2 * area.y - from.y - 60, { steps: 4 });
  await expect(workbench.mark('covered')).not.toHaveCount(0);
  const taken = await workbench.mark('covered').count();
  await expect(rows).toHaveCount(0);
  await page.mouse.up();
  await expect(marked).toHaveCount(taken);
  await expect(workbench.part(testIds.inspector)).toContainText(/\d+ elements selected/);
  await expect(rows).not.toHaveCount(0);

  await page.keyboard.press('Escape');
  await expect(marked).toHaveCount(0);
  await page.keyboard.press('Shift+Digit1');
  await restOf(workbench.box(/^alice, Server/));
  await workbench.box(/^alice, Server/).click({ position: { x: 30, y: 8 } });
  const cluster = await workbench.box(/^kolab, Cluster/).boundingBox();
  const disk = await workbench.box(/^OS Disk, Disk in bob/).boundingBox();
  await page.keyboard.down('Shift');
  // From the background into the cluster, around one row.
  await dragTo(
    page,
    { x: cluster.x + cluster.width + 10, y: disk.y - 2 },
    { x: disk.x - 2, y: disk.y + disk.height + 2 },
  );
  await page.keyboard.up('Shift');
  await expect(marked).toHaveCount(2);
  await expect(workbench.part(testIds.inspector)).toContainText('2 elements selected');
});

test('letters add servers and disks, F enters full screen, and Ctrl+F searches', async ({ workbench, page }) => {
  await workbench.startEmpty();
  await workbench.part(testIds.drawingArea).click({ position: { x: 5, y: 5 } });
  await page.keyboard.press('Alt+s');
  await expect(workbench.box(/^alice, Server/)).toBeVisible();
  await page.keyboard.press('Alt+k');
  await expect(workbench.box(/^Data Disk, Disk in alice/)).toBeVisible();
  await page.keyboard.press('Alt+Shift+F');
  await expect.poll(() => page.evaluate(() => document.fullscreenElement?.getAttribute('aria-label'))).toBe('Diagram');
  await page.keyboard.press('Alt+Shift+F');
  await expect.poll(() => page.evaluate(() => document.fullscreenElement)).toBeNull();
  await page.keyboard.press('Control+f');
  await expect(page.getByPlaceholder('Search commands and elements')).toBeFocused();
});

test('the diagram is copied as a PNG, and links are selected, by their keys', async ({ workbench, page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await workbench.startWithAllLayers('DRBD, single-primary');
  await page.keyboard.press('Control+Shift+E');
  await expect(
    workbench.part(testIds.outline).getByRole('treeitem', { name: /^alice,.* Server/, selected: true }),
  ).toHaveCount(0);
  await expect(workbench.figure().locator('[data-kind="arrow"][aria-pressed="true"]')).not.toHaveCount(0);
  await page.keyboard.press('Alt+Shift+C');
  await expect(page.getByText('Copied the PNG to the clipboard.').first()).toBeVisible();
  const types = await page.evaluate(async () => (await navigator.clipboard.read()).flatMap((item) => item.types));
  expect(types).toEqual(['image/png']);
});

test('what is typed after F2 is the name, though its letters are commands elsewhere', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('NAS');
  await workbench.box(/^Kolab Server 1, Server/).focus();
  await page.keyboard.press('F2');
  await page.keyboard.type('shdf');
  await page.keyboard.press('Enter');
  await expect(workbench.box(/^shdf, Server/)).toBeFocused();
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName('Undo: Rename Kolab Server 1 to shdf');
});

test('a double click on a box or a row, or its menu, asks for a new name in its place', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('NAS');
  const name = page.getByRole('textbox', { name: /^New name for/ });
  const ways = [
    () => workbench.box(/^Kolab Server 1, Server/).dblclick({ position: { x: 40, y: 8 } }),
    () =>
      workbench
        .part(testIds.outline)
        .getByRole('treeitem', { name: /^mail0,.* Server/ })
        .dblclick(),
    async () => {
      await workbench.box(/^mail1, Server/).click({ button: 'right', position: { x: 40, y: 8 } });
      await workbench.part(testIds.menu).getByRole('menuitem', { name: 'Rename' }).click();
    },
  ];
  for (const [at, ask] of ways.entries()) {
    await ask();
    await expect(name).toBeFocused();
    await name.fill(`mail${at}`);
    await name.press('Enter');
    await expect(workbench.box(new RegExp(`^mail${at}, Server`))).toBeVisible();
  }
});

test('letters add nothing outside of the diagram; in the outline they go to names', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('DRBD, single-primary');
  const rows = workbench.part(testIds.outline).getByRole('treeitem');
  await rows.first().focus();
  const undo = (await workbench.part(testIds.undo).getAttribute('aria-label')) ?? '';
  await page.keyboard.type('szh');
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName(undo);
  await workbench.openTab('Findings');
  await page.keyboard.type('sd');
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName(undo);
  await rows.first().focus();
  await page.keyboard.press('b');
  await expect(workbench.part(testIds.outline).getByRole('treeitem', { name: /^bob,.* Server/ })).toBeFocused();
});

test('a link that is drawn to an empty place offers what could be there', async ({ workbench, page }) => {
  await workbench.startEmpty();
  await workbench.part(testIds.drawingArea).click({ position: { x: 20, y: 20 } });
  await page.keyboard.press('Alt+s');
  await page.keyboard.press('Alt+k');
  const disk = workbench.box(/^Data Disk, Disk in alice/);
  const from = await handleOf(disk);
  await dragTo(page, from, { x: from.x + 120, y: from.y + 90 });
  const dialog = page.getByRole('dialog', { name: /^Add to Data Disk/ });
  await dialog
    .getByRole('button', { name: /^Mount/ })
    .first()
    .click();
  await expect(
    workbench.part(testIds.outline).getByRole('treeitem', { name: /^\/srv\/.*Mount/, selected: true }),
  ).toHaveCount(1);

  await page.keyboard.press('Control+z');
  await expect(workbench.box(/, Mount/)).toHaveCount(0);
  const again = await handleOf(disk);
  await dragTo(page, again, { x: again.x + 8, y: again.y + 6 });
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

test('single keys can be switched off @full', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('NAS');
  await page.getByRole('button', { name: 'Preferences' }).click();
  await page.getByRole('menuitemradio', { name: 'Disabled' }).click();
  await workbench.box(/^Kolab Server 1, Server/).focus();
  const undo = (await workbench.part(testIds.undo).getAttribute('aria-label')) ?? '';
  await page.keyboard.type('sdh?/');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName(undo);
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('dialog', { name: 'Commands' })).toBeVisible();
});

test('Shift with arrows extends the selection from the focused element, in the diagram and the outline', async ({
  workbench,
  page,
}) => {
  await workbench.startWithAllLayers('NAS');
  const rows = workbench.part(testIds.outline).getByRole('treeitem');
  for (const place of [workbench.box(/^IMAP, /), rows.filter({ hasText: 'IMAP' })]) {
    await page.keyboard.press('Escape');
    await expect(rows.and(page.locator('[aria-selected="true"]'))).toHaveCount(0);
    await place.focus();
    await page.keyboard.press('Shift+ArrowDown');
    await expect(workbench.part(testIds.inspector)).toContainText('2 elements selected');
    await page.keyboard.press('Shift+ArrowDown');
    await expect(workbench.part(testIds.inspector)).toContainText('3 elements selected');
    await expect(workbench.box(/^IMAP, /)).toHaveAttribute('aria-pressed', 'true');
  }
});

test('what is selected together is dragged together', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('NAS');
  const services = ['IMAP', 'SMTP'].map((name) => workbench.box(new RegExp(`^${name}, `)));
  for (const service of services) await service.click({ modifiers: ['Shift'] });
  const [from, to] = [await restOf(workbench.box(/^SMTP, /)), await restOf(workbench.box(/^Kolab Server 2, Server/))];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.top + 8, { steps: 8 });
  await expect(workbench.part(testIds.gesture)).toContainText('Kolab Server 2');
  await page.mouse.up();
  for (const service of services) await expect(service).toHaveAccessibleName(/ in Kolab Server 2/);
  await page.keyboard.press('Control+z');
  for (const service of services) await expect(service).toHaveAccessibleName(/ in Kolab Server 1/);
  await services[1]!.click({ button: 'right' });
  await workbench.part(testIds.menu).getByRole('menuitem', { name: 'Move to…' }).click();
  await workbench
    .part(testIds.targets)
    .getByRole('button', { name: /^Kolab Server 2/ })
    .click();
  for (const service of services) await expect(service).toHaveAccessibleName(/ in Kolab Server 2/);
});

test('clicking a line selects its link, and a right click opens its menu', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('DRBD, single-primary');
  const alice = await restOf(workbench.box(/^Data Disk, Disk in alice/));
  const bob = await restOf(workbench.box(/^Data Disk, Disk in bob/));
  const onLine = { x: (alice.x + bob.x) / 2, y: alice.y };
  await page.mouse.click(onLine.x, onLine.y);
  await expect(workbench.part(testIds.inspector).getByLabel('Name', { exact: true })).toHaveValue('kolab');
  await page.mouse.click(onLine.x, onLine.y, { button: 'right' });
  await expect(workbench.part(testIds.menu)).toHaveAccessibleName('Actions for kolab');
});

test('a right click on the background offers what can be added', async ({ workbench, page }) => {
  await workbench.startEmpty();
  const area = await restOf(workbench.part(testIds.drawingArea));
  await page.mouse.click(area.x, area.y, { button: 'right' });
  await workbench.part(testIds.menu).getByRole('menuitem', { name: 'Server' }).click();
  await expect(workbench.box(/^alice, Server/)).toBeVisible();
});

test('a drop in place adds no undo step, and a copy gets the focus', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('NAS');
  const service = await restOf(workbench.box(/^LDAP, /));
  await dragTo(page, service, { x: service.x + 6, y: service.y + 3 });
  await workbench.expectUnedited();
  // The focus alone is enough.
  await page.keyboard.press('Escape');
  await workbench.box(/^LDAP, /).focus();
  await page.keyboard.press('Control+d');
  await expect(workbench.box(/^LDAP 2, /)).toBeFocused();
});

test('Esc in a field discards the typed text', async ({ workbench }) => {
  await workbench.startWithAllLayers('NAS');
  await workbench.box(/^Kolab Server 2, Server/).click({ position: { x: 30, y: 8 } });
  const name = workbench.part(testIds.inspector).getByLabel('Name', { exact: true });
  await name.fill('Frontend');
  await expect(workbench.box(/^Frontend, Server/)).toBeVisible();
  await name.press('Escape');
  await expect(name).toHaveValue('Kolab Server 2');
  await workbench.expectUnedited();
  await expect(workbench.box(/^Kolab Server 2, Server/)).toBeVisible();
});

test('Esc cancels the drag of a box, a link or a palette item', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('DRBD, single-primary');
  const alice = await restOf(workbench.box(/^alice, Server/));
  const disk = workbench.box(/^Data Disk, Disk in bob/);
  const handle = await handleOf(disk);
  const target = await restOf(workbench.box(/^Data Disk, Disk in alice/));
  const drags = [
    [await restOf(disk), { x: alice.x, y: alice.top + 8 }, 'To move the disk, delete that element first'],
    [handle, target, 'already replicates these two disks'],
    [await restOf(workbench.palette('disk-data')), { x: alice.x, y: alice.top + 8 }, 'Add a data disk to alice'],
  ] as const;
  for (const [from, to, outlook] of drags) {
    await disk.hover();
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 5 });
    await expect(workbench.part(testIds.gesture)).toContainText(outlook);
    await page.keyboard.press('Escape');
    await expect(workbench.part(testIds.gesture)).toBeEmpty();
    await page.mouse.move(to.x + 4, to.y, { steps: 2 });
    await page.mouse.up();
    await workbench.expectUnedited();
  }
});
