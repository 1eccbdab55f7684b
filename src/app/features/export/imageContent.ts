import { create } from 'zustand';

/** What an exported image discloses besides the diagram. */
export interface ImageContent {
  readonly hasBadges: boolean;
  readonly embedsDesign: boolean;
}

/** Outlives the export dialog, so that a second export does not silently include what was switched off for the first. */
export const useImageContent = create<ImageContent>(() => ({ hasBadges: true, embedsDesign: true }));
