import { BaseEdge, EdgeLabelRenderer, useInternalNode, type EdgeProps, type InternalNode } from '@xyflow/react';
import { ArrowLeftRight } from 'lucide-react';
import { memo } from 'react';
import { CANVAS_SIZES } from '../../../diagram/canvas/canvasSizes.ts';
import { openMenu } from '../../state/elementUi.ts';
import { findingsByBox, useFindingCount } from '../../state/findings/findingCounts.ts';
import { select, useEditor } from '../../state/store.ts';
import { canvasTestId } from '../../ui/testIds.ts';
import { FindingsBadge } from '../findings/FindingsBadge.tsx';
import type { BoxNode, LinkEdgeType, PillState } from './canvasNodes.ts';
import { NoteMarker } from './NoteMarker.tsx';
import { arrowHead, routeLink, type Rectangle } from './routeLink.ts';

const LINES = {
  replication: 'link-replication',
  use: 'link-use',
  path: 'link-path',
} as const;

const PILL_WIDTH = CANVAS_SIZES.pillRoom - CANVAS_SIZES.gap;

/** A line between two boxes that follows them while they are dragged. */
export const LinkEdge = memo(function LinkEdge({
  id,
  source,
  target,
  data,
  selected,
  interactionWidth = 24,
}: EdgeProps<LinkEdgeType>) {
  const from = rectangleOf(useInternalNode<BoxNode>(source));
  const to = rectangleOf(useInternalNode<BoxNode>(target));
  if (!from || !to || !data) return null;
  const { link, failed } = data;
  const route = routeLink(from, to, link);
  const hasHeadAt = {
    start: link.heads === 'both' || (link.heads === 'forward' && data.isTurned),
    end: link.heads === 'both' || (link.heads === 'forward' && !data.isTurned),
  };
  const look = `${LINES[link.meaning]} ${selected === true ? 'link-selected' : ''} ${failed ? 'link-failed' : ''}`;
  return (
    <g data-element={link.whole?.elementId ?? link.elementId}>
      <BaseEdge id={id} path={route.path} interactionWidth={interactionWidth} className={`link ${look}`} />
      {hasHeadAt.end && <path d={arrowHead(route.end)} className={`link-head ${look}`} />}
      {hasHeadAt.start && <path d={arrowHead(route.start)} className={`link-head ${look}`} />}
      {link.whole?.pill !== undefined && (
        <Pill
          elementId={link.whole.elementId}
          text={link.whole.pill}
          at={route.label}
          note={data.pillNote}
          state={data.pillState}
        />
      )}
    </g>
  );
});

/** The pill on a replication line stands for its resource: click it to select that. */
function Pill({
  elementId,
  text,
  at: [x, y],
  note,
  state,
}: {
  readonly elementId: string;
  readonly text: string;
  readonly at: readonly [number, number];
  readonly note: string | undefined;
  readonly state: PillState | undefined;
}) {
  const findings = useFindingCount(findingsByBox, elementId);
  const isSelected = state === 'selected';
  const standsIn = state === 'stands in';
  return (
    <EdgeLabelRenderer>
      <button
        type="button"
        tabIndex={-1}
        data-test={canvasTestId(elementId)}
        data-element={elementId}
        aria-label={`${text}, DRBD resource${note === undefined ? '' : ', has a note'}${findings ? `, ${findings.count} ${findings.count === 1 ? 'finding' : 'findings'}` : ''}`}
        aria-pressed={isSelected}
        onClick={(event) => {
          // The pill is drawn elsewhere, but its events would go on to its line.
          event.stopPropagation();
          select([elementId]);
        }}
        onContextMenu={(event) => {
          event.preventDefault();
          event.stopPropagation();
          openMenu({ elementId, x: event.clientX, y: event.clientY }, useEditor.getState().selection);
        }}
        className={`nodrag nopan pointer-events-auto absolute z-[120] flex items-center gap-1 rounded-full border border-accent/50 bg-raised px-2 py-0.5 text-[11px] font-medium text-accent ${isSelected ? 'outline-2 outline-offset-1 outline-accent' : standsIn ? 'outline-2 outline-offset-1 outline-accent outline-dashed' : ''}`}
        style={{ maxWidth: PILL_WIDTH, transform: `translate(-50%, -50%) translate(${x}px, ${y}px)` }}
      >
        <ArrowLeftRight aria-hidden="true" size={11} className="shrink-0" />
        <span className="truncate">{text}</span>
        <NoteMarker note={note} />
        <FindingsBadge elementId={elementId} findings={findings} className="-my-0.5 -mr-1" />
      </button>
    </EdgeLabelRenderer>
  );
}

function rectangleOf(node: InternalNode<BoxNode> | undefined): Rectangle | undefined {
  if (!node) return undefined;
  const { x, y } = node.internals.positionAbsolute;
  return { left: x, top: y, width: node.measured.width ?? 0, height: node.measured.height ?? 0 };
}
