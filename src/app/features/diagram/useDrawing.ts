import { useMemo } from 'react';
import type { DiagramAppearance } from '#diagram/model/theme.ts';
import { graphvizTiles } from '#diagram/tiles/graphvizTiles.ts';
import { withRenames } from '#diagram/tiles/withRenames.ts';
import { useFindings } from '../../state/findings/checkedAnalysis.ts';
import { useShownView } from '../../state/shownView.ts';
import { useArrangedDrawing, type LiveDrawing, type Wanted } from './useArrangedDrawing.ts';
import { useDotSource, useGraphviz } from './useGraphviz.ts';
import { useTypedNames } from './useTypedNames.ts';

/**
 * Draws the view on the screen whenever it changes. `savesLayouts` stores the layouts for the next page load. `isDraft` is true while a typed name
 * is shown in its old box.
 */
export function useDrawing(
  look: DiagramAppearance,
  savesLayouts: boolean,
): LiveDrawing & { readonly isDraft: boolean } {
  const isGraphviz = look.style === 'docs';
  // The DOT is made from the whole design, which takes longer than the time between two keys.
  const { analysis, renames } = useTypedNames(isGraphviz);
  const view = useShownView();
  const wanted = useMemo(() => ({ analysis, view }), [analysis, view]);
  const arranged = useArrangedDrawing(isGraphviz ? undefined : wanted, look, savesLayouts);
  const byGraphviz = useGraphvizDrawing(isGraphviz ? wanted : undefined, look);
  const { drawing, ...live } = isGraphviz ? byGraphviz : arranged;
  return {
    ...live,
    drawing: useMemo(() => (drawing && renames ? withRenames(drawing, renames) : drawing), [drawing, renames]),
    isDraft: renames !== undefined,
  };
}

function useGraphvizDrawing(wanted: Wanted | undefined, { theme }: DiagramAppearance): LiveDrawing {
  const { value: source, isBehind } = useDotSource(wanted?.analysis, wanted?.view, theme);
  // The earlier source stays meanwhile, so that an edit that leaves the DOT as it is does not restart its layout.
  const { drawn, isStale, problem, retry } = useGraphviz(source, isBehind);
  const findings = useFindings();
  const drawing = useMemo(() => drawn && graphvizTiles(drawn, findings, theme), [drawn, findings, theme]);
  return { drawing, design: drawn?.index.design, isStale: isStale || isBehind, problem, retry };
}
