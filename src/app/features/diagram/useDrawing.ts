import { useDeferredValue, useMemo } from 'react';
import type { DiagramAppearance } from '#diagram/model/theme.ts';
import { graphvizTiles } from '#diagram/tiles/graphvizTiles.ts';
import { withRenames } from '#diagram/tiles/withRenames.ts';
import { useFindings } from '../../state/findings/checkedAnalysis.ts';
import { useShownView } from '../../state/shownView.ts';
import { LARGE_SECTION, useArrangedDrawing, type LiveDrawing, type Wanted } from './useArrangedDrawing.ts';
import { dotSourceOf, useGraphviz } from './useGraphviz.ts';
import { useTypedNames } from './useTypedNames.ts';

/**
 * Draws the view on the screen whenever it changes. `savesLayouts` stores the layouts for the next page load. `isDraft` is true while a typed name
 * is shown in its old box.
 */
export function useDrawing(
  look: DiagramAppearance,
  savesLayouts: boolean,
): LiveDrawing & { readonly isDraft: boolean } {
  // The DOT is made from the whole design, which takes longer than the time between two keys.
  const { analysis, renames } = useTypedNames(look.graphviz === true);
  const view = useShownView();
  const wanted = useMemo(() => ({ analysis, view }), [analysis, view]);
  const arranged = useArrangedDrawing(look.graphviz ? undefined : wanted, look, savesLayouts);
  const byGraphviz = useGraphvizDrawing(look.graphviz ? wanted : undefined, look);
  const { drawing, ...live } = look.graphviz ? byGraphviz : arranged;
  return {
    ...live,
    drawing: useMemo(() => (drawing && renames ? withRenames(drawing, renames) : drawing), [drawing, renames]),
    isDraft: renames !== undefined,
  };
}

function useGraphvizDrawing(wanted: Wanted | undefined, { style, theme }: DiagramAppearance): LiveDrawing {
  const isSlow = wanted !== undefined && wanted.analysis.index.elements.length > LARGE_SECTION;
  const deferred = useDeferredValue(isSlow ? wanted : undefined);
  const asked = (isSlow ? deferred : undefined) ?? wanted;
  const source = useMemo(
    () => asked && dotSourceOf(asked.analysis, asked.view, { style, theme }),
    [asked, style, theme],
  );
  const { drawn, isStale, problem, retry } = useGraphviz(source);
  const findings = useFindings();
  const drawing = useMemo(() => drawn && graphvizTiles(drawn, findings), [drawn, findings]);
  return { drawing, design: drawn?.index.design, isStale: isStale || asked !== wanted, problem, retry };
}
