import type { Page } from '@playwright/test';
import { testIds } from '../../src/app/ui/testIds.ts';
import { expect, type Workbench } from './workbench.ts';

/** A telephone, held upright. */
export const PHONE = { hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } };

/** Taps one of the two parts that a phone shows in turn. */
export async function show({ page }: Workbench, part: 'Diagram' | 'Details'): Promise<void> {
  await page
    .getByRole('tablist', { name: 'Panels' })
    .getByRole('tab', { name: new RegExp(`^${part}`) })
    .tap();
}

/** Starts from one of the cards of the empty page by a tap, in the Workbench style. */
export async function startFrom(workbench: Workbench, title: string): Promise<void> {
  await workbench.preferWorkbench();
  await workbench
    .part(testIds.start)
    .getByRole('button', { name: new RegExp(`^${title}`) })
    .tap();
  await expect(workbench.part(testIds.diagram)).toBeVisible();
  // The palette and the tools load later, and take room from the diagram.
  await expect(workbench.part(testIds.palette)).toBeAttached();
  await expect(workbench.part(testIds.diagram).getByRole('button', { name: /^Layers/ })).toBeAttached();
}

/** Unfolds the outline below the diagram, or folds it. */
export async function tapOutline({ page }: Workbench): Promise<void> {
  await page.getByRole('button', { name: 'Outline', exact: true }).tap();
}

/** Nothing is wider than the screen. */
export async function expectToFit({ page }: Workbench): Promise<void> {
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(PHONE.viewport.width);
}

/** Everything on the page that a finger is to meet and that is too small for it; diagram and text are as large as shown. */
export function smallTargets(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const targets = 'button, input, select, summary, [role="tab"], [role="treeitem"], [role^="menuitem"]';
    const isInText = (element: HTMLElement): boolean => element.closest('svg, p, [role="treeitem"] *') !== null;
    // A label is as good as its box; a button may lay itself over the whole row that it stands in.
    const areaOf = (element: HTMLElement): Element => {
      const { position, inset } = getComputedStyle(element, '::after');
      const row = position === 'absolute' && inset === '0px' ? element.offsetParent : null;
      return row ?? element.closest('label') ?? element;
    };
    return [...document.querySelectorAll<HTMLElement>(targets)]
      .filter((element) => element.checkVisibility() && !isInText(element) && !element.closest('.sr-only'))
      .filter((element) => element.tabIndex >= 0 || element.matches('[role="treeitem"], [role^="menuitem"]'))
      .map((element) => ({ element, box: areaOf(element).getBoundingClientRect() }))
      .filter(({ box: { width, height } }) => width > 0 && (height < 43.5 || width < 43.5))
      .map(({ element, box: { width, height } }) => {
        const name = element.ariaLabel ?? element.textContent.trim().slice(0, 30);
        return `${element.tagName} ${name}: ${Math.round(width)} × ${Math.round(height)}`;
      });
  });
}
