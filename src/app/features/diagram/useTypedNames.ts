import type { Analysis } from '#engine/analysis.ts';
import type { Renames } from '#diagram/tiles/withRenames.ts';
import { useAnalysis } from '#app/state/useAnalysis.ts';
import { useEffect, useMemo, useState } from 'react';
import { afterTyping, isTypingEdit } from '#app/state/afterTyping.ts';
import { elementCount } from '#app/state/elementCount.ts';
import { renamesBetween } from '#diagram/tiles/withRenames.ts';

/** A smaller design is drawn again between two keys. */
const MIN_ELEMENTS = 80;

const NO_RENAMES: Renames = new Map();

/**
 * The analysis to draw. While a name is being typed in a large design, that is the one before, together with the new names. With `holdsAll`,
 * any other text waits for a pause too.
 */
export function useTypedNames(holdsAll: boolean): {
  readonly analysis: Analysis;
  readonly renames: Renames | undefined;
} {
  const current = useAnalysis();
  const [drawn, setDrawn] = useState(current);
  const renames = useMemo(() => {
    const isHeld = isTypingEdit() && current.events === drawn.events && elementCount(current.design) >= MIN_ELEMENTS;
    if (!isHeld || drawn === current) return undefined;
    return renamesBetween(drawn.design, current.design) ?? (holdsAll ? NO_RENAMES : undefined);
  }, [drawn, current, holdsAll]);
  if (!renames && drawn !== current) setDrawn(current);
  useEffect(() => renames && afterTyping(() => setDrawn(current)), [renames, current]);
  return { analysis: renames ? drawn : current, renames };
}
