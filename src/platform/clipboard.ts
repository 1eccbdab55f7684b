/** Copies text; false if the browser or the user forbids it. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copyByEvent(text);
  }
}

/** Copies text through a `copy` event. This legacy method is the only one available on pages served without TLS. */
function copyByEvent(text: string): boolean {
  let isCopied = false;
  const answer = (event: ClipboardEvent): void => {
    event.clipboardData?.setData('text/plain', text);
    // Keep the app's own copy handler from overwriting the text.
    event.stopImmediatePropagation();
    event.preventDefault();
    isCopied = event.clipboardData !== null;
  };
  addEventListener('copy', answer, { capture: true });
  const isDone = document.execCommand('copy');
  removeEventListener('copy', answer, { capture: true });
  return isDone && isCopied;
}

/**
 * Copies a PNG. False if that is denied or rendering fails. WebKit allows it only during the key press or click, so call it
 * before any `await`, with the promise of the image.
 */
export async function copyPng(png: Promise<Blob>): Promise<boolean> {
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': png })]);
    return true;
  } catch {
    return false;
  }
}
