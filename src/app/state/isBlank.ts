import { patchView } from '#core/edits/patchView.ts';
import { shownTitle, type Design } from '#core/model/design.ts';
import { lookChoiceOf } from '#core/model/look.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { printLook } from '#core/model/printLook.ts';
import { readDefaultLookText } from '#platform/persistence/defaultLookText.ts';
import { blankDesign } from '#engine/blankDesign.ts';
import { elementCount } from './elementCount.ts';

/** Whether a design holds no work: it equals a new one, except for the diagram style and the look, which a new design takes from the preferences. */
export function isBlank(design: Design): boolean {
  if (elementCount(design) > 0) return false;
  const look = lookChoiceOf(design);
  return (
    contentOf(design) === contentOf({ ...blankDesign(), ...(printLook(look) === readDefaultLookText() && { look }) })
  );
}

function contentOf(design: Design): string {
  return printDesign(patchView({ ...design, title: shownTitle(design) }, { style: undefined, graphviz: undefined }));
}
