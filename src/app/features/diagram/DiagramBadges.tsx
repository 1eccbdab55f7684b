import { memo } from 'react';
import { createKeyedCache } from '#core/keyedCache.ts';
import type { DrawingItem } from '#diagram/drawing/drawing.ts';
import type { Point, Rect } from '#diagram/layout/layout.ts';
import type { BadgeSeverity } from '#diagram/model/badges.ts';
import { MARGIN } from '#diagram/model/page.ts';
import type { DrawnTile, TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';
import type { FindingCount } from '../../state/findings/countByPlace.ts';
import { formatSeverities } from '../../ui/severity.ts';
import { testIds } from '../../ui/testIds.ts';
import { badgesOf, type Badge } from './badgesOf.ts';
import { touches } from './itemsInView.ts';
import { placeBadges } from './placeBadges.ts';

const TONES: Readonly<Record<BadgeSeverity, { readonly pill: string; readonly text: string; readonly sign: string }>> =
  {
    error: { pill: 'fill-bad-soft stroke-bad', text: 'fill-bad', sign: '×' },
    warning: { pill: 'fill-warn-soft stroke-warn', text: 'fill-warn', sign: '!' },
  };

/** The maximum scale of a badge relative to the diagram. Up to this limit, badges match the page's text size. */
const LARGEST = 1.6;
const HEIGHT = 16;

/**
 * Clickable badges with the worst severity and the number of findings. Downloaded images have static marks instead. The pane handles the clicks;
 * screen readers use the elements' labels.
 */
export function DiagramBadges({
  drawing,
  area,
  scale,
}: {
  readonly drawing: TiledDrawing;
  /** The part of the drawing that is rendered. */
  readonly area: Rect;
  readonly scale: number;
}) {
  // Rounded to steps, so that badges are not placed again on every wheel event.
  const size = Math.min(Math.ceil(10 / scale) / 10, LARGEST);
  const tiles = drawing.tiles.filter((tile) => touches(area, tile, tile.bounds));
  return (
    <g aria-hidden="true">
      {tiles.flatMap((tile) => {
        const badges = badgesOf(drawing, tile);
        const places = placesOf(tile, badges, size);
        return badges.flatMap(({ item, findings }, at) => {
          const [x, y] = places[at] ?? [0, 0];
          if (!touches(area, tile, { x, y, width: 0, height: 0 })) return [];
          return (
            <BadgePill
              key={item.key}
              itemKey={item.key}
              tileId={tile.id}
              transform={`translate(${tile.x + x} ${tile.y + y}) scale(${size})`}
              worst={worstOf(findings)}
              words={wordsOf(findings)}
              summary={formatSeverities(findings.bySeverity)}
            />
          );
        });
      })}
    </g>
  );
}

const knownPlaces = createKeyedCache<readonly DrawingItem[], readonly Point[]>();

function placesOf(tile: DrawnTile, badges: readonly Badge[], size: number): readonly Point[] {
  if (badges.length === 0) return [];
  const items = tile.items();
  const sized = badges.map(({ item, findings }) => ({
    item,
    width: widthOf(wordsOf(findings)) * size,
    height: HEIGHT * size,
  }));
  return knownPlaces(items, [size, ...sized.flatMap(({ item, width }) => [item, width])], () => {
    const [{ x, y, width, height }, margin] = [tile.bounds, MARGIN];
    const view = { x: x - margin, y: y - margin, width: width + 2 * margin, height: height + 2 * margin };
    return placeBadges({ view, items }, sized);
  });
}

interface PillProps {
  readonly itemKey: string;
  readonly tileId: string;
  readonly transform: string;
  readonly worst: BadgeSeverity;
  readonly words: string;
  readonly summary: string;
}

const BadgePill = memo(function BadgePill({ itemKey, tileId, transform, worst, words, summary }: PillProps) {
  const { pill, text } = TONES[worst];
  const width = widthOf(words);
  return (
    <g
      transform={transform}
      className="cursor-pointer"
      data-test={testIds.findingsBadge}
      data-badge={itemKey}
      data-tile={tileId}
    >
      <title>{`${summary}; click for details`}</title>
      <rect x={-width / 2} y={-HEIGHT / 2} width={width} height={HEIGHT} rx={8} className={pill} strokeWidth={1.1} />
      <text y={3.8} textAnchor="middle" fontSize={10.5} fontWeight="bold" className={text}>
        {words}
      </text>
    </g>
  );
});

function worstOf({ bySeverity }: FindingCount): BadgeSeverity {
  return bySeverity.error > 0 ? 'error' : 'warning';
}

function wordsOf(findings: FindingCount): string {
  const { bySeverity, count } = findings;
  const worst = worstOf(findings);
  const ofWorst = bySeverity[worst];
  return `${TONES[worst].sign} ${ofWorst}${count > ofWorst ? ` +${count - ofWorst}` : ''}`;
}

function widthOf(words: string): number {
  return 11 + words.length * 5.5;
}
