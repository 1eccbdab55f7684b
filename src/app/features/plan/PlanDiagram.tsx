import { Maximize, ZoomIn, ZoomOut } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { PlanStep } from '#bundle/plan/plan.ts';
import type { Design } from '#core/model/design.ts';
import { frameOf } from '#diagram/tiles/frameOf.ts';
import { IconButton } from '../../ui/IconButton.tsx';
import { Skeleton } from '../../ui/Skeleton.tsx';
import { itemsInView, renderedArea } from '../diagram/itemsInView.ts';
import { Shapes } from '../../ui/Shapes.tsx';
import { useViewport } from '../diagram/useViewport.ts';
import { ZOOM_STEP } from '../diagram/useViewRegistration.ts';
import { frameAround } from '../diagram/viewport.ts';
import { ChangeMarks } from './ChangeMarks.tsx';
import type { PackedPlan } from './planWorker.ts';
import { usePlanDrawing } from './usePlanDrawing.ts';

/** The margin around the diagram in pixels, which leaves room for the badges of the marks. */
const ROOM = 12;

/** The diagram of the target design, with the changes of a plan marked and the elements of one step highlighted. */
export function PlanDiagram({
  design,
  plan,
  step,
}: {
  readonly design: Design;
  readonly plan: PackedPlan;
  readonly step: PlanStep | undefined;
}) {
  const result = usePlanDrawing(design, plan);
  const drawing = result?.ok ? result.value : undefined;
  const pane = useRef<HTMLDivElement>(null);
  const { viewport, paneSize, show, fit, zoomBy } = useViewport(pane, drawing, ROOM);
  useEffect(() => {
    const ids = step?.elementIds ?? [...plan.changes.addedIds, ...plan.changes.changedIds].slice(0, 1);
    const items = ids.flatMap((id) => drawing?.locate(id) ?? []);
    const around = frameAround(items.flatMap((item) => frameOf(item) ?? []));
    if (around) show(around);
  }, [drawing, plan, step, show]);
  return (
    <div className="overflow-hidden rounded-lg border border-line bg-surface">
      <div ref={pane} className="relative h-56 touch-none select-none forced-color-adjust-none lg:h-[min(46vh,28rem)]">
        {!result && <Skeleton label="Drawing the diagram" />}
        {result?.ok === false && <p className="p-3 text-muted">{result.error}</p>}
        {drawing && (
          <svg
            role="img"
            aria-label="Diagram with the changes marked"
            className="absolute inset-0 size-full contain-strict"
            fontFamily={drawing.palette.font.family}
            textRendering="geometricPrecision"
          >
            <g transform={`translate(${viewport.x} ${viewport.y}) scale(${viewport.scale})`}>
              {itemsInView(drawing, renderedArea(drawing, viewport, paneSize), []).map(({ tile, item }) => (
                <g key={item.key} transform={`translate(${tile.x} ${tile.y})`}>
                  <Shapes shapes={item.shapes} />
                </g>
              ))}
              <ChangeMarks
                drawing={drawing}
                changes={plan.changes}
                stepIds={step?.elementIds ?? []}
                scale={viewport.scale}
              />
            </g>
          </svg>
        )}
      </div>
      <div className="flex justify-end border-t border-line px-1">
        <IconButton icon={ZoomOut} label="Zoom out" onClick={() => zoomBy(1 / ZOOM_STEP)} />
        <IconButton icon={ZoomIn} label="Zoom in" onClick={() => zoomBy(ZOOM_STEP)} />
        <IconButton icon={Maximize} label="Fit diagram" onClick={() => fit()} />
      </div>
    </div>
  );
}
