import type { View } from '#core/model/design.ts';
import type { SvgImage } from '#diagram/image/printImage.ts';
import { DETAILS_LAYER } from '#diagram/model/layerPresets.ts';
import { misfitOf, PIXELS_PER_MM } from '#diagram/model/page.ts';
import { setLayersShown } from '#diagram/model/setLayers.ts';
import type { DrawingStyle } from '#diagram/model/theme.ts';
import { autoArrange } from '../../commands/arrangeBoxes.ts';
import { commit, shownPosition } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { PageWidthField } from '../inspector/PageWidthField.tsx';

function compactServers(): void {
  commit('Use compact servers', (design) => setLayersShown(design, [DETAILS_LAYER], false, shownPosition()));
}

/** The page width, the smallest text at that width, and the ways to enlarge it. */
export function PageFit({
  view,
  style,
  image,
}: {
  readonly view: View;
  readonly style: DrawingStyle;
  readonly image: SvgImage | undefined;
}) {
  const misfit = image && misfitOf(image, view.pageWidth);
  const size = image && [image.width, image.height].map((pixels) => Math.round(pixels / PIXELS_PER_MM)).join(' × ');
  return (
    <div className="flex flex-wrap items-end gap-x-3 gap-y-1 pb-2">
      <PageWidthField />
      {image && view.pageWidth !== undefined && Number.isFinite(image.textSize) && (
        <>
          <p className={`py-1.5 text-sm ${misfit ? 'text-bad' : 'text-muted'}`}>
            {size} mm{misfit === 'too tall' && ', taller than the page'}. Smallest text: {image.textSize.toFixed(1)} pt
            {misfit === 'too small' && ', too small to read in print'}
          </p>
          {misfit && style === 'workbench' && !view.hiddenLayers.includes(DETAILS_LAYER) && (
            <Button onClick={compactServers}>Use compact servers</Button>
          )}
          {misfit && style === 'workbench' && (view.grid ?? view.positions) !== undefined && (
            <Button onClick={autoArrange}>Discard my arrangement</Button>
          )}
        </>
      )}
    </div>
  );
}
