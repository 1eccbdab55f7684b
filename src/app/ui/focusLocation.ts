import { isDestructive } from './isDestructive.ts';
import { moveFocus } from './moveFocus.ts';

/** The element that had the focus, and the regions around it, innermost first. */
export interface FocusLocation {
  readonly element: Element | null;
  readonly around: readonly Element[];
}

/** The regions that can take the focus when an element inside them is removed. */
const PARTS =
  '[role="tree"], svg[role="group"], [role="toolbar"], [role="application"], [role="tabpanel"], li, ul, section, main';
/** Matches the controls that can take over the focus. Text boxes are excluded, so that the next key still works as a shortcut. */
const TAKES_FOCUS = '[tabindex="0"]:not(input, textarea), button:not(:disabled, [tabindex="-1"]), a[href]';

/** Records where the focus is. For a menu item it records the menu's button, because the item disappears. */
export function focusLocation(element: Element | null = document.activeElement): FocusLocation {
  const menu = element?.closest('[role="menu"]');
  const opener = document.getElementById(menu?.getAttribute('aria-labelledby') ?? '');
  const from = opener ?? element;
  return { element: from, around: partsAround(from) };
}

/** Returns the focus to the recorded element or, if that was removed, to the nearest remaining region around it. */
export function returnFocus({ element, around }: FocusLocation): void {
  if (element === null || element === document.body) return;
  const isLeft = isRendered(element);
  moveFocus(() => {
    if (isLeft && (element instanceof HTMLElement || element instanceof SVGElement)) element.focus();
    if (document.activeElement === element) return;
    [...around, document.querySelector('main')].map(focusableIn).find(Boolean)?.focus();
  });
}

function partsAround(element: Element | null): Element[] {
  const parts: Element[] = [];
  let part = element?.closest(PARTS) ?? null;
  while (part) {
    parts.push(part);
    part = part.parentElement?.closest(PARTS) ?? null;
  }
  return parts;
}

function focusableIn(part: Element | null): HTMLElement | undefined {
  if (!part?.isConnected) return undefined;
  const inside = part.querySelectorAll<HTMLElement>(TAKES_FOCUS);
  const self = part instanceof HTMLElement && part.matches(TAKES_FOCUS) ? [part] : [];
  return [...self, ...inside].find((control) => !isDestructive(control) && isRendered(control));
}

/** Like `checkVisibility`, which needs Safari 17.4. */
function isRendered(element: Element): boolean {
  return element.getClientRects().length > 0 && !element.closest('details:not([open]) > :not(summary)');
}
