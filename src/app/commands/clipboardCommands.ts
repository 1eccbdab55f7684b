import { copyText } from '../../platform/clipboard.ts';
import { notify } from '../state/store.ts';
import { copySelected, notifyCopied } from './copyElements.ts';
import { cutSelected } from './deleteSelected.ts';
import { openText } from './openText.ts';

/** Puts what is selected into the clipboard, for menus; keys come through the browser's own events. */
export async function copyToClipboard(word: 'copied' | 'cut'): Promise<void> {
  const text = copySelected();
  if (text === undefined) return notify('Select something first.', 'bad');
  if (!(await copyText(text))) return notify('The browser does not let this page write into the clipboard.', 'bad');
  if (word === 'cut') cutSelected(text);
  else notifyCopied('copied');
}

/** Takes what the clipboard holds, for menus; the browser may ask the user first. */
export async function pasteFromClipboard(): Promise<void> {
  let text: string;
  try {
    text = await navigator.clipboard.readText();
  } catch {
    return notify('The browser does not let this page read the clipboard. Press Ctrl+V instead.', 'bad');
  }
  if (text.trim() === '') return notify('There is no text in the clipboard.', 'bad');
  await openText(text, 'the clipboard');
}
