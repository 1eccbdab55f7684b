import { readPreference, savePreference } from './preferences.ts';

const KEY = 'quorate-persistence-asked';

/** Whether the browser has promised not to delete this site's storage by itself. On plain HTTP, it cannot. */
export async function isStoragePersistent(): Promise<boolean> {
  try {
    return await navigator.storage.persisted();
  } catch {
    return false;
  }
}

/**
 * Asks for that promise. Firefox prompts the user, so it asks only once, and once more in the installed app, to which Chrome and
 * Safari grant it. The answer may never come.
 */
export async function requestPersistence(): Promise<boolean> {
  const place = matchMedia('(display-mode: standalone)').matches ? 'app' : 'tab';
  const asked = readPreference(KEY, ['tab', 'app'], 'never');
  if (asked === place || asked === 'app') return false;
  savePreference(KEY, place);
  try {
    return await navigator.storage.persist();
  } catch {
    return false;
  }
}
