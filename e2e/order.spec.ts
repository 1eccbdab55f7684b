import { testIds } from '../src/app/ui/testIds.ts';
import { dragTo, restOf } from './support/gestures.ts';
import { Fingers } from './support/touchInput.ts';
import { expect, test, type Workbench } from './support/workbench.ts';

const SERVERS = /^(alice|bob),.* Server/;

/** The servers from the left to the right, as the diagram shows them. */
async function shown(workbench: Workbench): Promise<string[]> {
  const boxes = await workbench.box(SERVERS).all();
  const placed = await Promise.all(
    boxes.map(async (box) => ({ name: (await box.getAttribute('aria-label')) ?? '', at: await box.boundingBox() })),
  );
  placed.sort((a, b) => (a.at?.x ?? 0) - (b.at?.x ?? 0) || (a.at?.y ?? 0) - (b.at?.y ?? 0));
  return placed.map(({ name }) => name.split(',')[0] ?? '');
}

test('a server is put before its neighbor by mouse, which leaves the order in the design as it is', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  expect(await shown(workbench)).toEqual(['alice', 'bob']);
  const [alice, bob] = [await restOf(workbench.box(/^alice, Server/)), await restOf(workbench.box(/^bob, Server/))];
  const edge = (await workbench.box(/^alice, Server/).boundingBox())?.x ?? 0;
  await dragTo(page, { x: bob.x, y: bob.top + 8 }, { x: edge + 4, y: alice.top + 8 });
  await expect.poll(() => shown(workbench)).toEqual(['bob', 'alice']);
  const rows = workbench.part(testIds.outline).getByRole('treeitem', { name: SERVERS });
  await expect(rows.first()).toHaveAccessibleName(/^alice/);
  await page.getByRole('button', { name: /^Undo: Move bob/ }).click();
  await expect.poll(() => shown(workbench)).toEqual(['alice', 'bob']);
});

test('dragging the last server further down changes nothing and adds no undo step', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('DRBD, single-primary');
  const bob = await restOf(workbench.box(/^bob, Server/));
  await dragTo(page, { x: bob.x, y: bob.top + 8 }, { x: bob.x, y: bob.top + 60 });
  await workbench.expectUnedited();
});

test('Alt and the arrows change the order, on the diagram and in the outline; at the end it says so', async ({
  workbench,
  page,
}) => {
  await workbench.startWithAllLayers('DRBD, single-primary');
  const alice = workbench.box(/^alice, Server/);
  await alice.focus();
  await page.keyboard.press('Alt+ArrowDown');
  await expect.poll(() => shown(workbench)).toEqual(['bob', 'alice']);
  await expect(alice).toBeFocused();
  const row = workbench.part(testIds.outline).getByRole('treeitem', { name: /^alice,.* Server/ });
  await row.focus();
  await page.keyboard.press('Alt+ArrowUp');
  await expect.poll(() => shown(workbench)).toEqual(['alice', 'bob']);
  await expect(row).toBeFocused();
  await page.keyboard.press('Alt+ArrowUp');
  await expect(workbench.part(testIds.status)).toContainText('alice is already first.');
});

test.describe('on a touch screen @full', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 1180, height: 820 } });

  test('the menu of an element moves it forward and back', async ({ workbench, page }) => {
    const fingers = await Fingers.on(page);
    await workbench.startWithAllLayers('DRBD, single-primary');
    const menu = workbench.part(testIds.menu);
    const at = await restOf(workbench.box(/^alice, Server/));
    await fingers.hold({ x: at.x, y: at.top + 8 });
    await expect(menu.getByRole('menuitem', { name: /^Move earlier/ })).toBeDisabled();
    await menu.getByRole('menuitem', { name: /^Move later/ }).tap();
    await expect.poll(() => shown(workbench)).toEqual(['bob', 'alice']);
    await page.getByRole('button', { name: /^Undo: Move alice later/ }).tap();
    await expect.poll(() => shown(workbench)).toEqual(['alice', 'bob']);

    const { x, top } = await restOf(workbench.box(/^alice, Server/));
    const below = await restOf(workbench.box(/^bob, Server/));
    await fingers.tap({ x: below.x, y: below.top + 8 });
    await fingers.drag({ x: below.x, y: below.top + 8 }, { x, y: top + 4 });
    await expect.poll(() => shown(workbench)).toEqual(['bob', 'alice']);
  });
});
