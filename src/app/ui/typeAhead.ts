/** Milliseconds after a letter in which the next one belongs to the same word. */
const PAUSE = 700;

/** What has been typed in one go, in whichever list has the focus. */
let word = { text: '', until: 0 };

type Press = Pick<KeyboardEvent, 'key' | 'timeStamp'>;

/**
 * The place of the name that a letter begins or goes on with, from the one at `at` on and then from the start: "w", "i", "t"
 * typed in one go lead to "witness", and "w" again and again from one such name to the next. Undefined if there is none.
 */
export function typeAhead(press: Press, names: readonly string[], at: number): number | undefined {
  const next = continueTypeAhead(press, names, at);
  if (next !== undefined) return next;
  word = { text: press.key.toLowerCase(), until: press.timeStamp + PAUSE };
  return findFrom(names, at + 1, word.text);
}

/**
 * The same only for a letter within a word. There it is no command, even if it is one by itself; undefined if no word has begun,
 * or no name goes on so.
 */
export function continueTypeAhead({ key, timeStamp }: Press, names: readonly string[], at: number): number | undefined {
  if (key.length !== 1 || timeStamp > word.until) return undefined;
  const text = word.text + key.toLowerCase();
  const found = findFrom(names, at, text);
  if (found !== undefined) word = { text, until: timeStamp + PAUSE };
  return found;
}

function findFrom(names: readonly string[], from: number, text: string): number | undefined {
  const order = names.map((_, step) => (from + step) % names.length);
  return order.find((place) => names[place]?.trim().toLowerCase().startsWith(text));
}
