/**
 * Calls `giveUp` for Esc, if it gives true something was given up: the key means nothing else then, nor does letting go of
 * the button of the pointer. Gives the function that ends the listening.
 */
export function onEscape(giveUp: () => boolean): () => void {
  const listen = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !giveUp()) return;
    event.preventDefault();
    ignoreRelease();
  };
  addEventListener('keydown', listen, { capture: true });
  return () => removeEventListener('keydown', listen, { capture: true });
}

/** Letting go would be a click on whatever is there; the next press counts again. */
function ignoreRelease(): void {
  const stop = (): void => {
    removeEventListener('pointerdown', stop, { capture: true });
    removeEventListener('pointerup', release, { capture: true });
  };
  const release = (): void => {
    stop();
    ignoreClick();
  };
  addEventListener('pointerdown', stop, { capture: true });
  addEventListener('pointerup', release, { capture: true });
}

/** Suppresses the click that follows the release of a button. A finger's click can come a task later. */
export function ignoreClick(): void {
  const listening = new AbortController();
  const options = { capture: true, once: true, signal: listening.signal };
  addEventListener('click', swallow, options);
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, () => listening.abort(), options);
}

function swallow(event: Event): void {
  event.preventDefault();
  event.stopPropagation();
}
