import type { View } from '#core/model/design.ts';
import { DETAILS_LAYER } from '#diagram/model/layerPresets.ts';
import { READABLE_SIZE } from '#diagram/model/page.ts';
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
  textSize,
}: {
  readonly view: View;
  readonly style: DrawingStyle;
  readonly textSize: number;
}) {
  const size = textSize.toFixed(1);
  const isTooSmall = Number(size) < READABLE_SIZE;
  return (
    <div className="flex flex-wrap items-end gap-x-3 gap-y-1 pb-2">
      <PageWidthField />
      {view.pageWidth !== undefined && Number.isFinite(textSize) && (
        <>
          <p className={`py-1.5 text-sm ${isTooSmall ? 'text-bad' : 'text-muted'}`}>
            Smallest text: {size} pt{isTooSmall && ', too small to read in print'}
          </p>
          {isTooSmall && style === 'workbench' && !view.hiddenLayers.includes(DETAILS_LAYER) && (
            <Button onClick={compactServers}>Use compact servers</Button>
          )}
          {isTooSmall && view.grid !== undefined && <Button onClick={autoArrange}>Auto-arrange to fit</Button>}
        </>
      )}
    </div>
  );
}
