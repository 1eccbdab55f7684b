import type { Cut } from '../../engine/clipboard/restoreCut.ts';
import { useEditor } from '../state/store.ts';

let last: { readonly text: string; readonly designId: string; readonly cut: Cut } | undefined;

/** Notes what a cut took out of the open design: the text in the clipboard does not tell what others said of it. */
export function rememberCut(text: string, cut: Cut): void {
  last = cut.before === cut.after ? undefined : { text, cut, designId: useEditor.getState().designId };
}

/** The cut that took this text out of the open design, if it was the last one. */
export function cutOf(text: string): Cut | undefined {
  // The clipboard of Windows has line ends of its own.
  const isSame = last?.designId === useEditor.getState().designId && last.text === text.replaceAll('\r\n', '\n');
  return isSame ? last?.cut : undefined;
}
