import { CircleAlert } from 'lucide-react';
import { STATUS_LABELS } from '#core/resilience/serviceStatus.ts';
import type { Rect } from '#diagram/layout/layout.ts';
import { frameOf } from '#diagram/tiles/frameOf.ts';
import type { TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';
import { useShownState } from '../../state/useShownState.ts';
import { testIds } from '../../ui/testIds.ts';
import { outagesOf, type ServiceState } from '../simulation/serviceStates.ts';
import type { Viewport } from './viewport.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';

/** Each mark makes the diagram draw the tile of its element, also outside the view. */
const MAX_MARKED = 100;

/** Names the services that are down, whatever layers are shown, and marks them and dead storage in the diagram. */
export function OutageOverlay({ drawing, viewport }: { readonly drawing: TiledDrawing; readonly viewport: Viewport }) {
  const { services, storageIds } = outagesOf(useShownState().analysis);
  const ids = [...new Set([...services.map(({ id }) => id), ...storageIds])].slice(0, MAX_MARKED);
  if (ids.length === 0) return null;
  // The loss of a member is an outage only if it takes the tier down.
  const named = services.filter(({ role }) => role !== 'member');
  return (
    <>
      <svg aria-hidden="true" className="pointer-events-none absolute inset-0 size-full contain-strict">
        <g transform={`translate(${viewport.x} ${viewport.y}) scale(${viewport.scale})`}>
          {ids.map((id) => {
            const found = drawing.locate(id);
            const frame = found?.item.elementId === id && found.item.frame ? frameOf(found) : undefined;
            return frame && <OutageMark key={id} id={id} frame={frame} />;
          })}
        </g>
      </svg>
      {named.length > 0 && (
        <p
          data-test={testIds.outages}
          className="pointer-events-none absolute top-1 left-2 flex max-w-[calc(100%-1rem)] items-center gap-1.5 rounded-md border border-bad bg-bad-soft px-2 py-0.5 text-sm font-semibold text-bad forced-color-adjust-auto"
        >
          <CircleAlert aria-hidden="true" size={14} className="shrink-0" />
          <span className="truncate">{describeOutages(named)}</span>
        </p>
      )}
    </>
  );
}

/** A red frame with a cross at its corner, so that the mark does not depend on color alone. */
function OutageMark({ id, frame: { x, y, width, height } }: { readonly id: string; readonly frame: Rect }) {
  return (
    <g data-outage={id}>
      <rect x={x} y={y} width={width} height={height} rx={6} strokeWidth={2} className="fill-bad/15 stroke-bad" />
      <circle cx={x} cy={y} r={8} className="fill-bad" />
      <path d={`M${x - 3.5} ${y - 3.5}l7 7m0 -7l-7 7`} strokeWidth={2} className="stroke-surface" />
    </g>
  );
}

/** "Down: IMAP (split brain) and Web". */
function describeOutages(services: readonly ServiceState[]): string {
  const names = services

    .map(({ name, status }) => (status === 'unavailable' ? name : `${name} (${STATUS_LABELS[status]})`));
  return `Down: ${joinFirstNames(names)}`;
}
