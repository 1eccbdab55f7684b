/** A text, or the content of a quoted string in it with the escapes resolved. */
export interface TextLayer {
  readonly text: string;
  /** The number of quoted strings that enclose this text. */
  readonly depth: number;
  /** Converts an offset in this text to the offset in the outermost text. */
  readonly locate: (offset: number) => number;
}

/** The kinds of escapes that a string can contain. XML entities are always decoded, because crmsh also prints a quote as `&quot;`. */
export type Escapes = 'entities' | 'entities and backslashes';

const ENTITY = String.raw`&(?:quot|apos|amp|lt|gt|#\d{1,7}|#x[\da-fA-F]{1,6});`;
const ESCAPES: Readonly<Record<Escapes, RegExp>> = {
  entities: new RegExp(ENTITY, 'g'),
  'entities and backslashes': new RegExp(String.raw`${ENTITY}|\\["\\]`, 'g'),
};
const NAMED: Readonly<Record<string, string>> = { quot: '"', apos: "'", amp: '&', lt: '<', gt: '>' };

/** Decodes the quoted string between two offsets of `outer`, and returns it as a new layer. */
export function innerLayer(outer: TextLayer, start: number, end: number, escapes: Escapes): TextLayer {
  const raw = outer.text.slice(start, end);
  /** For each escape: the offset after it in the decoded text, and the total number of characters removed up to there. */
  const shifts: { readonly after: number; readonly by: number }[] = [];
  const text = raw.replace(ESCAPES[escapes], (escape: string, at: number) => {
    const by = (shifts.at(-1)?.by ?? 0) + escape.length - 1;
    shifts.push({ after: at + escape.length - by, by });
    return characterOf(escape);
  });
  const locate = (offset: number): number => {
    let [low, high] = [0, shifts.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((shifts[middle]?.after ?? 0) > offset) high = middle;
      else low = middle + 1;
    }
    return outer.locate(start + offset + (shifts[low - 1]?.by ?? 0));
  };
  return { text, depth: outer.depth + 1, locate };
}

/** Decodes an escape. Only ASCII matters to the syntax, so any other character is replaced by a fixed letter. */
function characterOf(escape: string): string {
  if (escape.startsWith('\\')) return escape.charAt(1);
  const name = escape.slice(1, -1);
  const code = Number(name.replace('#', '0'));
  return NAMED[name] ?? (code <= 32 ? ' ' : code < 127 ? String.fromCharCode(code) : 'x');
}
