import { hasSaved } from '#platform/persistence/savedStore.ts';
import { saveNow } from './saving.ts';
import { createStore } from '../ui/createStore.ts';

/** Whether this browser has saved designs. The list component is loaded only if it does. */
export const useHasSavedDesigns = createStore<{ readonly isAny: boolean }>(() => ({ isAny: false }));

/** Saves the open design, then checks for saved designs. If the storage cannot be read, the list reports that. */
export async function checkSavedDesigns(): Promise<void> {
  const isAny = await saveNow()
    .then(hasSaved)
    .catch(() => true);
  if (isAny) useHasSavedDesigns.setState({ isAny });
}
