import { createStore } from '../../ui/createStore.ts';

/** Whether exported images mark the elements that have findings. The choice outlasts the Export dialog. */
export const useImageContent = createStore<{ readonly hasBadges: boolean }>(() => ({ hasBadges: false }));
