import { copyText } from '#platform/clipboard.ts';
import { notify } from '../state/store.ts';
import { labelKeys } from '../ui/keyLabels.ts';
import { copySelected, notifyCopied } from './copyElements.ts';
import { cutSelected } from './deleteSelected.ts';
import { openText } from './openText.ts';

/** Copies the selection, for menu items. Keyboard shortcuts use the browser's copy event instead. */
export async function copyToClipboard(word: 'copied' | 'cut'): Promise<void> {
  const text = copySelected();
  if (text === undefined) return notify('Select an element first.', 'bad');
  if (!(await copyText(text))) return notify('The browser denied write access to the clipboard.', 'bad');
  if (word === 'cut') cutSelected(text);
  else notifyCopied('copied');
}

/** Pastes from the clipboard, for menu items. The browser may ask for permission first. */
export async function pasteFromClipboard(): Promise<void> {
  let text: string;
  try {
    text = await navigator.clipboard.readText();
  } catch {
    return notify(labelKeys('The browser denied read access to the clipboard. Press Ctrl+V instead.'), 'bad');
  }
  if (text.trim() === '') return notify('The clipboard contains no text.', 'bad');
  await openText(text, 'the clipboard');
}
