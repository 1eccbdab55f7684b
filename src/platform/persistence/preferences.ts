/** Reads a one-word preference from the browser's storage, or returns the default. */
export function readPreference<const W extends string, const O extends string>(
  key: string,
  words: readonly W[],
  otherwise: O,
): W | O {
  const kept = readStoredText(key);
  return words.find((word) => word === kept) ?? otherwise;
}

/** Undefined if nothing is stored, or if there is no storage. */
export function readStoredText(key: string): string | undefined {
  try {
    return localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Saves a preference. Without storage it lasts until the page is closed. */
export function savePreference(key: string, word: string): void {
  try {
    localStorage.setItem(key, word);
  } catch {
    // The preference still applies to this page.
  }
}
