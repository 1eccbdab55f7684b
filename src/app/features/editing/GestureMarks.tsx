import { CircleCheck, CircleSlash } from 'lucide-react';
import { memo } from 'react';
import { memoize } from '#core/lazy.ts';
import type { Position } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Rect } from '#diagram/layout/layout.ts';
import { boxesIn, findBox, type Box } from '#diagram/tiles/boxes.ts';
import type { TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';
import { engine } from '#engine/editorEngine.ts';
import { selectedLine } from '../../state/selectedLine.ts';
import { currentDesign, useEditor } from '../../state/store.ts';
import { testIds } from '../../ui/testIds.ts';
import { renderedArea, touches } from '../diagram/itemsInView.ts';
import type { ViewportControls } from '../diagram/useViewport.ts';
import { useGesture, type Gesture } from './gesture.ts';
import { boxesWithin, rectBetween, pointsOfLine } from './hitBoxes.ts';

const coarse = matchMedia('(pointer: coarse)');

/** True where fingers are the main pointer: one finger pans there, instead of drawing a selection. */
function hasCoarsePointer(): boolean {
  return coarse.matches;
}

/** The most boxes in view for which valid drop targets are highlighted. With more, highlighting is slow and of little use. */
const MOST_MARKED = 400;

/** Draws the visual feedback of the current gesture, in diagram points. */
export function GestureMarks({
  drawing,
  controls: { viewport, paneSize },
}: {
  readonly drawing: TiledDrawing;
  readonly controls: ViewportControls;
}) {
  const { gesture, point, over } = useGesture();
  if (!gesture) return null;
  if (gesture.kind === 'marquee') {
    const area = rectBetween(gesture.start, point ?? gesture.start);
    return (
      <>
        {boxesWithin(drawing, area).map((box, at) => (
          <Outline key={at} rect={box} mark="covered" className="fill-none stroke-accent" />
        ))}
        <Outline rect={area} mark="marquee" className="fill-accent/10 stroke-accent" />
      </>
    );
  }
  if (gesture.kind === 'slide')
    return over?.landing && <rect {...over.landing} rx={4} data-mark="landing" className="fill-accent" />;
  const from = gesture.kind === 'link' ? handleOf(gesture.box) : gesture.kind === 'reconnect' && gesture.start;
  const target = findBox(drawing, over?.targetId);
  return (
    <>
      <Acceptors drawing={drawing} gesture={gesture} {...renderedArea(drawing, viewport, paneSize)} />
      {target && (
        <Outline
          rect={target}
          mark={over?.ok ? 'target' : 'refused'}
          className={over?.ok ? 'fill-good/10 stroke-good' : 'fill-bad/10 stroke-bad'}
        />
      )}
      {over?.landing && <rect {...over.landing} data-mark="landing" className="fill-accent" />}
      {gesture.kind === 'move' && point && <Ghost box={gesture.box} from={gesture.start} to={point} />}
      {from && point && (
        <path
          d={`M${from.x} ${from.y}L${point.x} ${point.y}`}
          strokeWidth={2}
          strokeDasharray="6 4"
          vectorEffect="non-scaling-stroke"
          className="stroke-accent"
        />
      )}
    </>
  );
}

type Targeted = Exclude<Gesture, { kind: 'marquee' | 'slide' }>;

const knownAnswers = memoize((_gesture: Targeted) => new Map<ElementId, boolean>());

function accepts(gesture: Targeted, id: ElementId): boolean {
  const known = knownAnswers(gesture);
  const ask = (): boolean => {
    const target = currentDesign().elements[id];
    if (gesture.kind === 'reconnect')
      return (target && engine.line(currentDesign(), gesture.line)?.moveEnd?.(gesture.end, target).ok) === true;
    if (gesture.kind === 'link') return engine.connectVerdict(currentDesign(), gesture.box.id, id).ok;
    return engine.dropVerdict(currentDesign(), gesture.kind === 'add' ? gesture.payload : { move: gesture.box.id }, id)
      .ok;
  };
  const answer = known.get(id) ?? ask();
  known.set(id, answer);
  return answer;
}

/** Marks the boxes in an area that would accept the drop or the link. */
const Acceptors = memo(function Acceptors({
  drawing,
  gesture,
  ...area
}: Rect & { readonly drawing: TiledDrawing; readonly gesture: Targeted }) {
  const boxes = drawing.tiles.filter((tile) => touches(area, tile, tile.bounds)).flatMap(boxesIn);
  return (boxes.length > MOST_MARKED ? [] : boxes)
    .filter((box) => !box.isStandby && accepts(gesture, box.id))
    .map((box, at) => (
      <Outline key={at} rect={box} mark="accepts" className="fill-none stroke-good [stroke-dasharray:5_4]" />
    ));
});

function Outline({
  rect: { x, y, width, height },
  mark,
  className,
}: {
  readonly rect: Rect;
  readonly mark: string;
  readonly className: string;
}) {
  const look = { rx: 6, strokeWidth: 2, vectorEffect: 'non-scaling-stroke', className };
  return <rect x={x} y={y} width={width} height={height} data-mark={mark} {...look} />;
}

/** The outline and the name of a dragged box. */
function Ghost({ box, from, to }: { readonly box: Box; readonly from: Position; readonly to: Position }) {
  const rect = { ...box, x: box.x + to.x - from.x, y: box.y + to.y - from.y };
  return (
    <>
      <Outline rect={rect} mark="ghost" className="fill-raised/60 stroke-accent" />
      <text x={rect.x + 10} y={rect.y + Math.min(19, rect.height - 5)} fontSize={13} className="fill-ink">
        {currentDesign().elements[box.id]?.name}
      </text>
    </>
  );
}

/** The position of the link handle: on the right edge of the box, level with the title of a card or frame. */
function handleOf({ x, y, width, height }: Rect): Position {
  return { x: x + width, y: y + (height > 48 ? 15 : height / 2) };
}

/** The dot from which links are drawn. It keeps its size at any zoom. */
export function LinkHandle({ box, scale }: { readonly box: Box; readonly scale: number }) {
  const { x, y } = handleOf(box);
  const reach = hasCoarsePointer() ? 44 : 18;
  return (
    <g
      data-handle={box.id}
      transform={`translate(${x} ${y}) scale(${1 / scale})`}
      className="pointer-events-auto cursor-crosshair"
    >
      <title>Drag to link, or click here and then click the target element</title>
      <rect x={-7} y={-reach / 2} width={reach} height={reach} className="fill-transparent" />
      <circle r={5.5} strokeWidth={1.5} className="fill-accent stroke-surface" />
    </g>
  );
}

/** The dots by which the ends of the selected line are dragged to other elements. */
export function LineEndHandles({ drawing, scale }: { readonly drawing: TiledDrawing; readonly scale: number }) {
  const line = useEditor(selectedLine);
  const points = line && !line.isNew && engine.line(currentDesign(), line)?.moveEnd ? pointsOfLine(drawing, line) : [];
  return [...points.slice(0, 1), ...points.slice(-1)].map(({ x, y }, end) => (
    <g
      key={end}
      data-line-end={end}
      transform={`translate(${x} ${y}) scale(${1 / scale})`}
      className="pointer-events-auto cursor-move"
    >
      <title>Drag to attach the line to another element</title>
      <circle r={hasCoarsePointer() ? 22 : 8} className="fill-transparent" />
      <circle r={4.5} strokeWidth={2} className="fill-surface stroke-accent" />
    </g>
  ));
}

/** Says what releasing the pointer would do, or why it would do nothing. */
export function GestureHint() {
  const isLink = useGesture(({ gesture }) => gesture?.kind === 'link');
  const text = useGesture(({ over }) => over?.text) ?? (isLink ? askForTarget() : '');
  const isGood = useGesture(({ over }) => over?.ok ?? true);
  const Icon = isGood ? CircleCheck : CircleSlash;
  return (
    <div
      role="status"
      data-test={testIds.gesture}
      className="pointer-events-none absolute inset-x-0 top-2 z-10 flex justify-center px-3"
    >
      {text !== '' && (
        <span
          className={`inline-flex max-w-md items-center gap-1.5 rounded-full border bg-raised px-3 py-1 text-xs shadow-raised ${isGood ? 'border-good/50 text-good' : 'border-bad/50 text-bad'}`}
        >
          <Icon aria-hidden="true" size={14} className="shrink-0" />
          {text}
        </span>
      )}
    </div>
  );
}

/** The prompt for a link target. It does not mention Esc on touch devices, which lack that key. */
function askForTarget(): string {
  return hasCoarsePointer()
    ? 'Tap or drop on the target element. Tap elsewhere to cancel.'
    : 'Click or drop on the target element. Press Esc to cancel.';
}
