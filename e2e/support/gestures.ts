import type { Locator, Page } from '@playwright/test';
import { testIds } from '../../src/app/ui/testIds.ts';

/** A point of the page in CSS pixels. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The middle of something, and its upper edge, once it has come to rest (views fit themselves after an edit). */
export async function restOf(locator: Locator): Promise<Point & { readonly top: number }> {
  // On a busy machine, the view begins to fit itself a moment after the edit.
  for (let round = 0; round < 50; round += 1) {
    const box = (await locator.evaluate(staysInPlace, 12)) && (await locator.boundingBox());
    if (box) return { x: box.x + box.width / 2, y: box.y + box.height / 2, top: box.y };
  }
  throw new Error('It does not come to rest.');
}

/** Runs in the page. */
async function staysInPlace(element: Element, frames: number): Promise<boolean> {
  const before = JSON.stringify(element.getBoundingClientRect());
  for (let frame = 0; frame < frames; frame += 1) await new Promise(requestAnimationFrame);
  return element.isConnected && JSON.stringify(element.getBoundingClientRect()) === before;
}

/** Presses, moves in a few steps and lets go, as a hand does. */
export async function dragTo(page: Page, from: Point, to: Point): Promise<void> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move((from.x + to.x) / 2, (from.y + to.y) / 2, { steps: 5 });
  await page.mouse.move(to.x, to.y, { steps: 5 });
  await page.mouse.up();
}

/** Reaches a button of a toolbar: Tab leads to the toolbar, its first letters to the button. */
export async function reachInToolbar(toolbar: Locator, button: Locator): Promise<void> {
  const page = toolbar.page();
  await tabTo(toolbar.locator('[tabindex="0"]'));
  const letter = ((await button.textContent()) ?? '').trim().charAt(0);
  for (let step = 0; step < 40; step += 1) {
    if (await button.evaluate((element) => element === document.activeElement)) return;
    await page.keyboard.press(letter.toLowerCase());
  }
  throw new Error('Its letter does not reach it.');
}

/** Presses Tab until the element has the focus; fails if Tab never gets there. */
export async function tabTo(locator: Locator): Promise<void> {
  const page = locator.page();
  for (let step = 0; step < 150; step += 1) {
    if (await locator.evaluateAll((found) => found.some((element) => element === document.activeElement))) return;
    await page.keyboard.press('Tab');
  }
  throw new Error('Tab does not reach it.');
}

/** The background of the diagram, near its upper left corner. The divider at its side is dragged to resize it. */
export async function emptyCorner(page: Page): Promise<Point> {
  const area = await page.locator(`[data-test="${testIds.drawingArea}"]`).boundingBox();
  if (!area) throw new Error('The diagram is not shown.');
  return { x: area.x + 12, y: area.y + 6 };
}

/** A point on the title of a card or frame. Its middle belongs to what it contains. */
export async function titleOf(box: Locator): Promise<Point> {
  const { x, top } = await restOf(box);
  return { x, y: top + 12 };
}

/** The dot from which links are drawn, which appears when the pointer is over a box. */
export async function handleOf(box: Locator): Promise<Point> {
  const page = box.page();
  const { x, y } = await titleOf(box);
  await page.mouse.move(x, y);
  return restOf(page.locator(`[data-handle="${await box.getAttribute('data-element')}"] circle`));
}
