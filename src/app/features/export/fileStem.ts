import type { Design, View } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { slugOf } from '#core/model/slug.ts';
import { viewStem } from '#core/model/views.ts';

/** The name of a diagram file without its extension. A named view and a partial diagram each add a suffix. */
export function fileStem(design: Design, only: readonly ElementId[] | undefined, { name }: View = design.view): string {
  return [slugOf(design.title), name && viewStem(name), only && 'part'].filter(Boolean).join('-');
}
