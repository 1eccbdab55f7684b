import { markEntered, type FieldPlace } from '#core/edits/valueOrigins.ts';
import { formatExampleCount } from '#core/model/exampleValue.ts';
import { engine } from '#engine/editorEngine.ts';
import { commit } from '../state/store.ts';

/** Takes example values as the real ones, in one undo step. */
export function confirmValues(places: readonly FieldPlace[]): void {
  commit(`Confirm ${formatExampleCount(places)}`, (design) => markEntered(engine.catalog, design, places));
}
