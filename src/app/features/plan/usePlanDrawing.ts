import { useEffect, useId, useMemo, useState } from 'react';
import type { Design } from '#core/model/design.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { dotsFor } from '#diagram/drawing/parts.ts';
import { drawTiles, type LaidOutTiles } from '#diagram/tiles/drawTiles.ts';
import type { TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';
import { tilesOf } from '#diagram/tiles/tilesOf.ts';
import { engine } from '#engine/editorEngine.ts';
import { layoutService } from '#platform/layout/layoutService.ts';
import { useContrast, useTheme } from '../../state/theme.ts';
import type { PackedPlan } from './planWorker.ts';

/** Draws a design without findings, and with every layer that a plan concerns. Undefined until it is laid out. */
export function usePlanDrawing(design: Design, plan: PackedPlan): Result<TiledDrawing, string> | undefined {
  const [theme, contrast, asker] = [useTheme(), useContrast(), useId()];
  const [laidOut, setLaidOut] = useState<Result<LaidOutTiles, string>>();
  useEffect(() => {
    const { changes, steps } = plan;
    const ids = new Set([...changes.addedIds, ...changes.changedIds, ...steps.flatMap((step) => step.elementIds)]);
    const diagram = engine.drawSections(engine.analyze(engine.reveal(design, [...ids])));
    const tiles = tilesOf(diagram);
    let isWanted = true;
    void layoutService.rank(dotsFor(tiles), asker).then((rankings) => {
      if (!isWanted) return;
      if (rankings.ok) setLaidOut(succeed({ diagram, tiles, rankings: rankings.value }));
      else setLaidOut(fail(rankings.error ?? 'The diagram cannot be drawn.'));
    });
    return () => {
      isWanted = false;
    };
  }, [design, plan, asker]);
  return useMemo(
    () => (laidOut?.ok ? succeed(drawTiles(laidOut.value, [], { theme, contrast })) : laidOut),
    [laidOut, theme, contrast],
  );
}
