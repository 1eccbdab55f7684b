import { patchView } from '#core/edits/patchView.ts';
import { shownTitle, type Design } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { blankAppDesign } from './appDefaults.ts';
import { elementCount } from './elementCount.ts';

/** Whether a design holds no work: it equals a new one, except for the diagram style, which a new design takes from the preferences. */
export function isBlank(design: Design): boolean {
  return elementCount(design) === 0 && contentOf(design) === contentOf(blankAppDesign());
}

function contentOf(design: Design): string {
  return printDesign(patchView({ ...design, title: shownTitle(design) }, { style: undefined, graphviz: undefined }));
}
