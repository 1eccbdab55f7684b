import type { Design, View } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { downloadStem } from '#platform/downloadName.ts';

/** The name of a diagram file without its extension. A named view and a partial diagram each add a suffix. */
export function fileStem(design: Design, only: readonly ElementId[] | undefined, { name }: View = design.view): string {
  return [downloadStem(design.title), name && downloadStem(name, 'view'), only && 'part'].filter(Boolean).join('-');
}
