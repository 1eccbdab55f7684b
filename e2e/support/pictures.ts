// `npm run screenshots` writes the pictures of the manual. Other runs leave the checkout unchanged.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { restOf } from './gestures.ts';
import { expect, test, type Workbench } from './workbench.ts';

const DOCS = join(import.meta.dirname, '../../docs');
const FRAMES_PER_SECOND = 10;

const isWriting = (): boolean => test.info().config.updateSnapshots === 'changed';

/** Reduces the images to 256 colors, because the app downloads the guide for offline use. */
function write(path: string, frames: readonly Buffer[]): void {
  const input = ['-f', 'image2pipe', '-framerate', String(FRAMES_PER_SECOND), '-i', '-'];
  const filter = 'split[a][b];[a]palettegen[palette];[b][palette]paletteuse=dither=none';
  execFileSync('ffmpeg', ['-v', 'error', '-y', ...input, '-vf', filter, join(DOCS, path)], {
    input: Buffer.concat(frames),
  });
}

export async function screenshot(workbench: Workbench, name: string): Promise<void> {
  if (!isWriting()) return;
  const { page } = workbench;
  await page.mouse.move(0, 0);
  await expect(page.locator('[aria-busy="true"]')).toHaveCount(0);
  await restOf(workbench.figure().or(page.getByRole('banner')).filter({ visible: true }).last());
  write(`guide/images/${name}.png`, [await page.screenshot()]);
}

/** The summary of a design document, as a sheet with margins. */
export async function screenshotOfSummary(page: Page, html: string): Promise<void> {
  if (!isWriting()) return;
  const sheet = await page.context().newPage();
  await sheet.setContent(html);
  const boxOf = async (name: string) => (await sheet.getByRole('heading', { name, exact: true }).boundingBox())!;
  const [top, next, margin] = [await boxOf('Summary'), await boxOf('How it works'), 20];
  const clip = { x: top.x - margin, y: top.y + 1, width: top.width + 2 * margin, height: next.y - top.y };
  write('guide/images/document.png', [await sheet.screenshot({ fullPage: true, clip })]);
  await sheet.close();
}

/** Records frame by frame, so that the speed of the machine does not show. Screenshots lack the pointer, so it draws one. */
export function createAnimation(page: Page) {
  const frames: Buffer[] = [];
  let pointer = { x: 400, y: 300 };
  const hold = async (seconds: number): Promise<void> => {
    if (!isWriting()) return;
    const dot = await page.evaluateHandle(({ x, y }) => {
      const element = document.body.appendChild(Object.assign(document.createElement('div'), { popover: 'manual' }));
      element.style.cssText = `margin:0;left:${x - 9}px;top:${y - 9}px;width:18px;height:18px;border-radius:50%;background:#f59e0bb0;border:2px solid #111;pointer-events:none`;
      element.showPopover();
      return element;
    }, pointer);
    const frame = await page.screenshot();
    await dot.evaluate((element) => element.remove());
    frames.push(...Array.from({ length: Math.round(seconds * FRAMES_PER_SECOND) }, () => frame));
  };
  return {
    hold,
    moveTo: async (to: typeof pointer): Promise<void> => {
      const from = pointer;
      for (const share of [0.2, 0.55, 0.85, 1]) {
        pointer = { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
        await page.mouse.move(pointer.x, pointer.y, { steps: 2 });
        await hold(0.1);
      }
    },
    save: (path: string): void => {
      if (isWriting()) write(path, frames);
    },
  };
}
