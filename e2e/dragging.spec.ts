import type { Locator, Page } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { waitForFrames } from './support/frames.ts';
import { restOf, type Point } from './support/gestures.ts';
import { Fingers } from './support/touchInput.ts';
import { expect, test, type Workbench } from './support/workbench.ts';

const BOB = /^bob, Server/;

/** Auto-panning moves the view one step per frame; this many steps take it to its limit. */
const PAN_FRAMES = 90;

/** Presses on the header of a box and begins to carry it. */
async function pickUp(page: Page, box: Locator): Promise<Point> {
  const { x, top } = await restOf(box);
  const at = { x, y: top + 8 };
  await page.mouse.move(at.x, at.y);
  await page.mouse.down();
  await page.mouse.move(at.x + 10, at.y + 10, { steps: 3 });
  return at;
}

async function expectNothingDone(workbench: Workbench): Promise<void> {
  await workbench.expectUnedited();
  await expect(workbench.box(/^bob, Server in kolab/)).toBeVisible();
}

async function middleOf(part: Locator): Promise<Point> {
  const area = await part.boundingBox();
  if (!area) throw new Error('It is not shown.');
  return { x: area.x + area.width / 2, y: area.y + area.height / 2 };
}

test.beforeEach(async ({ workbench }) => {
  await workbench.startWithAllLayers('DRBD, single-primary');
});

test('a server that is dropped outside the diagram stays in place and in view', async ({ workbench, page }) => {
  await pickUp(page, workbench.box(BOB));
  const beside = await middleOf(workbench.part(testIds.inspector));
  await page.mouse.move(beside.x, beside.y, { steps: 5 });
  await waitForFrames(page, PAN_FRAMES);
  await page.mouse.up();
  await expectNothingDone(workbench);
  await expect(workbench.box(BOB)).toBeInViewport();
});

test('pressing another button does not end a drag', async ({ workbench, page }) => {
  await page.getByRole('button', { name: 'Zoom out' }).click();
  const { x } = await pickUp(page, workbench.box(BOB));
  const area = await workbench.part(testIds.drawingArea).boundingBox();
  await page.mouse.move(x, area.y + 30, { steps: 5 });
  await expect(workbench.part(testIds.gesture)).toContainText('from kolab');
  for (const button of ['right', 'middle'] as const) {
    await page.mouse.down({ button });
    await page.mouse.up({ button });
  }
  await expect(workbench.part(testIds.gesture)).toContainText('from kolab');
  await expect(page.getByRole('menu')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await expectNothingDone(workbench);
});

test('the diagram responds to the pointer after the dragged box is deleted', async ({ workbench, page }) => {
  await workbench.box(/^Web/).click();
  const { x, y } = await pickUp(page, workbench.box(/^Web/));
  await page.keyboard.press('Delete');
  await expect(workbench.box(/^Web/)).toHaveCount(0);
  await page.mouse.move(x + 30, y + 30, { steps: 3 });
  await page.mouse.up();
  await workbench.box(/^LDAP/).click({ button: 'right' });
  await expect(page.getByRole('menu')).toBeVisible();
});

test('a fast drag picks up the box under the pointer', async ({ workbench, page }) => {
  const { x, y } = await restOf(workbench.box(/^LDAP/));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 90, y + 60);
  await page.mouse.move(x + 100, y + 70);
  await expect
    .poll(() => middleOf(workbench.mark('ghost')))
    .toEqual({
      x: expect.closeTo(x + 100, -1),
      y: expect.closeTo(y + 70, -1),
    });
  await page.keyboard.press('Escape');
  await page.mouse.up();
});

test('a box stays under a pointer that rests in a corner while the view follows', async ({ workbench, page }) => {
  const ldap = workbench.box(/^LDAP/);
  await page.getByRole('button', { name: 'Zoom in' }).click();
  const from = await restOf(ldap);
  const pane = await workbench.part(testIds.drawingArea).boundingBox();
  if (!pane) throw new Error('The diagram is not shown.');
  const [x, y] = [pane.x + pane.width - 5, pane.y + pane.height - 30];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(x, y, { steps: 5 });
  await waitForFrames(page, PAN_FRAMES);
  await expect
    .poll(() => middleOf(workbench.mark('ghost')))
    .toEqual({ x: expect.closeTo(x, -1), y: expect.closeTo(y, -1) });
  expect((await restOf(ldap)).x, 'the view has followed').toBeLessThan(from.x - 10);
});

test('services that are picked up together and put back keep their order', async ({ workbench, page }) => {
  await workbench.box(/^LDAP/).click();
  await workbench.box(/^Web/).click({ modifiers: ['Shift'] });
  await pickUp(page, workbench.box(/^LDAP/));
  await page.mouse.up();
  await expectNothingDone(workbench);
});

test('Alt turns a move into a copy while the pointer rests', async ({ workbench, page }) => {
  const { x, y } = await pickUp(page, workbench.box(/^Web/));
  const top = (await restOf(workbench.box(/^LDAP/))).top;
  await page.mouse.move(x, Math.min(top + 4, y), { steps: 5 });
  await expect(workbench.part(testIds.gesture)).toContainText('Reorder Web');
  await page.keyboard.down('Alt');
  await expect(workbench.part(testIds.gesture)).toContainText('Duplicate Web');
  await page.keyboard.up('Alt');
  await expect(workbench.part(testIds.gesture)).toContainText('Reorder Web');
  await page.keyboard.press('Escape');
  await page.mouse.up();
});

test('several services that are dragged above the first one stay together there', async ({ workbench, page }) => {
  await workbench.box(/^SMTP/).click();
  await workbench.box(/^Web/).click({ modifiers: ['Shift'] });
  await pickUp(page, workbench.box(/^SMTP/));
  const { x, top } = await restOf(workbench.box(/^LDAP/));
  await page.mouse.move(x, top + 4, { steps: 5 });
  await page.mouse.up();
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName(/Reorder SMTP \(and 1 more\)/);
  const tops = await Promise.all(
    [/^SMTP/, /^Web/, /^LDAP/].map(async (name) => (await restOf(workbench.box(name))).top),
  );
  expect(tops.toSorted((a, b) => a - b)).toEqual(tops);
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, viewport: { width: 1024, height: 768 } });

  test('a second finger outside the diagram cancels a drag, and boxes respond again @full', async ({
    workbench,
    page,
  }) => {
    const fingers = await Fingers.on(page);
    const at = await restOf(workbench.box(/^Web/));
    const to = { x: at.x + 60, y: at.y + 30 };
    await fingers.tap(at);
    await fingers.carry(at, to);
    await fingers.join(to, await middleOf(workbench.part(testIds.saveState)));
    await fingers.lift();
    await fingers.tap(await restOf(workbench.box(/^LDAP/)));
    await expect(workbench.box(/^LDAP/)).toHaveAttribute('aria-pressed', 'true');
    await expectNothingDone(workbench);
  });

  test('a drag that the system cancels changes nothing @full', async ({ workbench, page }) => {
    const fingers = await Fingers.on(page);
    const bob = await restOf(workbench.box(BOB));
    const at = { x: bob.x, y: bob.top + 8 };
    await fingers.tap(at);
    await fingers.carry(at, { x: at.x - 30, y: at.y - 70 });
    await expect(workbench.part(testIds.gesture)).not.toBeEmpty();
    await fingers.cancel();
    await expectNothingDone(workbench);
    await expect(workbench.part(testIds.gesture)).toBeEmpty();
  });
});
