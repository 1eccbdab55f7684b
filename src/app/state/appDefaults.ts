import { patchViews } from '#core/edits/patchView.ts';
import { PAGE_WIDTHS, type Design, type TargetOs } from '#core/model/design.ts';
import { blankDesign } from '#engine/blankDesign.ts';

/** The target OS of a design that is started in the app. The CLI, the API and imports keep `DEFAULT_TARGET_OS`. */
const APP_TARGET_OS: TargetOs = 'debian-13';

/** A template with the app's target OS and page width. Both Debian releases have the same storage software, so no element changes. */
export function withAppDefaults(design: Design): Design {
  return patchViews({ ...design, targetOs: APP_TARGET_OS }, () => ({ pageWidth: PAGE_WIDTHS.page }));
}

/** The empty design with which the app starts. */
export function blankAppDesign(title?: string): Design {
  return withAppDefaults(blankDesign(title));
}
