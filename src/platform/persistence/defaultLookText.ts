import { readStoredText, savePreference } from './preferences.ts';

const KEY = 'quorate-look';

/** The look file of new designs. Empty if the user has kept none. */
export function readDefaultLookText(): string {
  return readStoredText(KEY) ?? '';
}

export function saveDefaultLookText(text: string): void {
  savePreference(KEY, text);
}
