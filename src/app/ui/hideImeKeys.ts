import { isTyping } from './isTyping.ts';

/** The `keyCode` of a key that an input method has used (UI Events, "Determine keydown and keyup keyCode values"). */
const USED_BY_IME = 229;

/**
 * Keeps the keys of an input method from all handlers of the page, so that the Enter that confirms a word ends no field.
 * Call it before any other key listener is added.
 */
export function hideImeKeys(): void {
  addEventListener('keydown', hide, { capture: true });
}

function hide(event: KeyboardEvent): void {
  // Safari ends the composition before it sends the key, which then has only its code.
  if (event.isComposing || (event.keyCode === USED_BY_IME && isTyping(event.target))) event.stopImmediatePropagation();
}
