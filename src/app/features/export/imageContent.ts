import { createStore } from '../../ui/createStore.ts';

/** What an exported image discloses besides the diagram. */
export interface ImageContent {
  readonly hasBadges: boolean;
  readonly embedsDesign: boolean;
}

/** Kept after the Export dialog closes, so that the next image does not silently include content that the user turned off. */
export const useImageContent = createStore<ImageContent>(() => ({ hasBadges: false, embedsDesign: true }));
