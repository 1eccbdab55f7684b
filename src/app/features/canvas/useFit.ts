import { useReactFlow, useStoreApi, type FitViewOptions, type Transform } from '@xyflow/react';
import { useCallback } from 'react';
import { textScale } from '../../ui/textScale.ts';
import { hasCoarsePointer } from './hasCoarsePointer.ts';
import { MIN_ZOOM } from './zoomLimits.ts';

/** What the tools at the foot of the canvas cover of it, in pixels; their buttons are larger for fingers. */
export const TOOLS_HEIGHT = (hasCoarsePointer() ? 66 : 54) * textScale;

const PADDING = 16;
const LARGEST = 1.5;
/** A pane whose shorter side has more pixels than this is looked at from further away. */
const LARGE_PANE = 1_000;

/** The tools cover nothing, and only on a large pane is the text of boxes larger than that of the page. */
function fitOptions({ width, height }: { readonly width: number; readonly height: number }): FitViewOptions {
  const closest = Math.min(LARGEST, Math.min(width, height) / LARGE_PANE);
  return {
    padding: { top: '16px', left: '16px', right: '16px', bottom: `${TOOLS_HEIGHT + PADDING}px` },
    maxZoom: Math.max(1, textScale, closest),
    minZoom: MIN_ZOOM,
  };
}

let fitted: Transform | undefined;

/** Whether the view stands as it was fitted to everything: nobody has zoomed or moved it since. */
export function isAsFitted(transform: Transform): boolean {
  return fitted?.every((value, at) => value === transform[at]) ?? false;
}

/** Shows these boxes as large as they fit; without any, the whole design. */
export function useFit(): (ids?: readonly string[]) => void {
  const { fitView, getNode } = useReactFlow();
  const store = useStoreApi();
  return useCallback(
    (ids = []) => {
      const nodes = ids.flatMap((id) => getNode(id) ?? []);
      const options = fitOptions(store.getState());
      if (nodes.length > 0) void fitView({ ...options, nodes });
      else void fitView(options).then(() => (fitted = store.getState().transform));
    },
    [fitView, getNode, store],
  );
}
