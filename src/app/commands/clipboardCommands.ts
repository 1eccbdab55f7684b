import { copyText } from '../../platform/clipboard.ts';
import { notify } from '../state/store.ts';
import { copySelected, notifyCopied } from './copyElements.ts';
import { cutSelected } from './deleteSelected.ts';
import { openText } from './openText.ts';

/** Puts what is selected into the clipboard, for menus; keys come through the browser's own events. */
export async function copyToClipboard(word: 'copied' | 'cut'): Promise<void> {
  const text = copySelected();
  if (text === undefined) return notify('Select an element first.', 'bad');
  if (!(await copyText(text))) return notify('The browser denied write access to the clipboard.', 'bad');
  if (word === 'cut') cutSelected(text);
  else notifyCopied('copied');
}

/** Takes what the clipboard holds, for menus; the browser may ask the user first. */
export async function pasteFromClipboard(): Promise<void> {
  let text: string;
  try {
    text = await navigator.clipboard.readText();
  } catch {
    return notify('The browser denied read access to the clipboard. Press Ctrl+V instead.', 'bad');
  }
  if (text.trim() === '') return notify('The clipboard contains no text.', 'bad');
  await openText(text, 'the clipboard');
}
