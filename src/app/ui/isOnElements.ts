import { testIds } from './testIds.ts';

const PLACES = [testIds.outline, testIds.diagram].map((mark) => `[data-test="${mark}"]`).join(', ');

/** True where elements are shown, and where nothing has the focus: a key that is pressed there is meant for them. */
export function isOnElements(target: EventTarget | null): boolean {
  return !(target instanceof Element) || target === document.body || target.closest(PLACES) !== null;
}
