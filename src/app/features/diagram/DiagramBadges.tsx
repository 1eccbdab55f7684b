import { useMemo } from 'react';
import type { Finding, Severity } from '../../../core/rules/rule.ts';
import type { Drawing, DrawingItem } from '../../../diagram/drawing/drawing.ts';
import type { Analysis } from '../../../engine/createEngine.ts';
import { useFindings } from '../../state/findings/checkedAnalysis.ts';
import { countByPlace, type FindingCount } from '../../state/findings/countByPlace.ts';
import { formatSeverities } from '../../ui/severity.ts';
import { testIds } from '../../ui/testIds.ts';
import { placeBadges } from './placeBadges.ts';
import { placeInDiagram } from './placeInDiagram.ts';

const TONES: Readonly<Record<Severity, { readonly pill: string; readonly text: string; readonly sign: string }>> = {
  error: { pill: 'fill-bad-soft stroke-bad', text: 'fill-bad', sign: '×' },
  warning: { pill: 'fill-warn-soft stroke-warn', text: 'fill-warn', sign: '!' },
  info: { pill: 'fill-info-soft stroke-info', text: 'fill-info', sign: 'i' },
};

/** A badge is as large as text on the page, but never larger than this, in points of the figure. */
const LARGEST = 1.6;
const HEIGHT = 16;

/**
 * Badges on the figure on the screen, in the place of the plain signs that an exported figure has: the worst severity and the
 * number of findings. The pane finds out what was clicked; to screen readers the elements themselves tell.
 */
export function DiagramBadges({
  drawing,
  analysis,
  scale,
}: {
  readonly drawing: Drawing;
  readonly analysis: Analysis;
  readonly scale: number;
}) {
  const all = useFindings();
  const badges = useMemo(() => badgesOf(drawing, analysis, all), [drawing, analysis, all]);
  // In steps, so that badges need not look for places at every turn of the wheel.
  const size = Math.min(Math.ceil(10 / scale) / 10, LARGEST);
  const places = useMemo(
    () =>
      placeBadges(
        drawing,
        badges.map(({ item, findings }) => ({
          item,
          width: widthOf(wordsOf(findings)) * size,
          height: HEIGHT * size,
        })),
      ),
    [drawing, badges, size],
  );
  return (
    <g aria-hidden="true">
      {badges.map(({ item, findings }, at) => {
        const { pill, text } = TONES[findings.worst];
        const words = wordsOf(findings);
        const width = widthOf(words);
        return (
          <g
            key={item.key}
            transform={`translate(${places[at]?.join(' ')}) scale(${size})`}
            className="cursor-pointer"
            data-test={testIds.findingsBadge}
            data-badge={item.key}
          >
            <title>{`${formatSeverities(findings.bySeverity)}; click for details`}</title>
            <rect
              x={-width / 2}
              y={-HEIGHT / 2}
              width={width}
              height={HEIGHT}
              rx={8}
              className={pill}
              strokeWidth={1.1}
            />
            <text y={3.8} textAnchor="middle" fontSize={10.5} fontWeight="bold" className={text}>
              {words}
            </text>
          </g>
        );
      })}
    </g>
  );
}

function wordsOf({ worst, bySeverity, count }: FindingCount): string {
  const ofWorst = bySeverity[worst];
  return `${TONES[worst].sign} ${ofWorst}${count > ofWorst ? ` +${count - ofWorst}` : ''}`;
}

function widthOf(words: string): number {
  return 11 + words.length * 5.5;
}

interface Badge {
  readonly item: DrawingItem;
  readonly findings: FindingCount;
}

/** The badges of a figure: one for each item that stands for elements with findings. */
export function badgesOf(drawing: Drawing, { index }: Analysis, findings: readonly Finding[]): Badge[] {
  const items = new Map<string, DrawingItem>();
  const counts = countByPlace(findings, (id) => {
    const item = placeInDiagram(drawing, index, id);
    if (!item) return [];
    items.set(item.key, item);
    return [item.key];
  });
  return [...counts].flatMap(([key, count]) => {
    const item = items.get(key);
    return item ? [{ item, findings: count }] : [];
  });
}
