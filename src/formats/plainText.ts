import { stripBidiControls } from '#core/model/stripBidiControls.ts';

/** The text on one line, without control characters, and without spaces at its ends. */
export function oneLine(text: string): string {
  return cleanText(text).trim();
}

/** Replaces control characters and runs of spaces by a space. Unpaired surrogates and noncharacters, which XML cannot hold, become U+FFFD. */
export function cleanText(text: string): string {
  return stripBidiControls(text)
    .replace(/[\p{Cs}\uFFFE\uFFFF]/gu, '\uFFFD')
    .replace(/[\s\p{Cc}]+/gu, (space) => (space === '\u00a0' ? space : ' '));
}

/** Text for a terminal, with its spacing kept. A name from a file must not be able to forge a line or control the terminal. */
export function withoutControls(text: string): string {
  return stripBidiControls(text).replace(/\p{Cc}+/gu, ' ');
}

/** The lines of a text that are not empty, each cleaned by `oneLine`. */
export function linesOf(text: string): string[] {
  return text
    .split(/[\n\r\u0085\u2028\u2029]/)
    .map(oneLine)
    .filter((line) => line !== '');
}
