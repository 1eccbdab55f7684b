/** The escape character, as a terminal log has it or as editors and web pages show it. */
const ESCAPE = String.raw`(?:\x1b|\^\[|\u241b|\ufffd)`;
const TERMINAL_CODES = new RegExp(
  [
    // Bash ends its paste mode with a carriage return that is not a line end.
    String.raw`${ESCAPE}\[\?2004l\r(?!\n)`,
    String.raw`${ESCAPE}\[[\d;:?]{0,40}[A-Za-z]`,
    String.raw`${ESCAPE}\]\d{1,4};[^\x07\x1b\n]{0,400}?(?:\x07|\^G|\x1b\\)`,
    String.raw`\x1b(?:[()][\dA-B]|[=>78])|[\x07\x0e\x0f]`,
  ].join('|'),
  'g',
);
/** A color code whose escape character was lost in copying. */
const BARE_COLOR = /\[\d{1,3}(?:;\d{1,3}){0,9}m/g;
const BARE_RESET = /\[00?m/;

/** A text without its byte order mark and terminal codes, with Unix line ends and ordinary spaces. */
export function cleanText(original: string): string {
  const text = original.replace(/^\ufeff/, '').replace(TERMINAL_CODES, '');
  const plain = BARE_RESET.test(text) ? text.replace(BARE_COLOR, '') : text;
  const lines = plain.replace(/\r\r\n|\r\n?/g, '\n').replaceAll('\u00a0', ' ');
  return lines.includes('\b') ? applyBackspaces(lines) : lines;
}

function applyBackspaces(text: string): string {
  const kept: string[] = [];
  for (const character of text) {
    if (character !== '\b') kept.push(character);
    else if (kept.at(-1) !== '\n') kept.pop();
  }
  return kept.join('');
}
