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
    addEventListener('click', swallow, { capture: true });
    setTimeout(() => removeEventListener('click', swallow, { capture: true }));
  };
  addEventListener('pointerdown', stop, { capture: true });
  addEventListener('pointerup', release, { capture: true });
}

function swallow(event: Event): void {
  event.preventDefault();
  event.stopPropagation();
}
