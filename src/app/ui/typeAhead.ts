import { onReset } from './createStore.ts';

/** The longest pause between two letters of a type-ahead word, in milliseconds. */
const PAUSE = 700;

/** The current type-ahead text, shared by all lists. */
let word = { text: '', until: 0 };
onReset(() => (word.until = 0));

type Press = Pick<KeyboardEvent, 'key' | 'timeStamp'>;

/**
 * The index of the next name that matches the type-ahead text, searching from `at` and wrapping around. Typing "wit" finds
 * "witness", and repeating "w" cycles through the names that start with it. Undefined if none matches.
 */
export function typeAhead(press: Press, names: readonly string[], at: number): number | undefined {
  const next = continueTypeAhead(press, names, at);
  if (next !== undefined) return next;
  word = { text: press.key.toLowerCase(), until: press.timeStamp + PAUSE };
  return findFrom(names, at + 1, word.text);
}

/**
 * Like `typeAhead`, but only continues a word in progress, where a letter is not a shortcut. Undefined if no word is in progress
 * or no name matches.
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
