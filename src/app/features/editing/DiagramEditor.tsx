import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { isCallout } from '#core/model/appearance.ts';
import { locateLine } from '../../state/selectedLine.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { Position } from '#core/model/design.ts';
import { findBox, type Box } from '#diagram/tiles/boxes.ts';
import { frameOf } from '#diagram/tiles/frameOf.ts';
import { boxElement, focusBox, lineElement } from '../../commands/focusBox.ts';
import { RenameBox } from '../../components/RenameBox.tsx';
import { useElementUi } from '../../state/elementUi.ts';
import { currentDesign, useEditor } from '../../state/store.ts';
import { useTool } from '../../state/tool.ts';
import type { EditorProps } from '../diagram/DiagramPane.tsx';
import { edgePan, frameAround, viewAfterDrop } from '../diagram/viewport.ts';
import { attachPointer } from './attachPointer.ts';
import { createDropZone, type Surface } from './createDropZone.ts';
import { registerDropZone } from './dropZone.ts';
import { GestureHint, GestureMarks, LinkHandle, LineEndHandles } from './GestureMarks.tsx';
import { hitBoxes, pointsOfLine } from './hitBoxes.ts';
import type { Pointer } from './placeArrivals.ts';
import { useSpaceHeld } from './useSpaceHeld.ts';

/** In pixels. */
const [MIN_WIDTH, MAX_WIDTH, HEIGHT, EDGE] = [160, 320, 48, 4];

/** The text box for a new name, over the element's title. It has the page's text size at any zoom. */
function RenameOverlay({ drawing, controls }: Pick<EditorProps, 'drawing' | 'controls'>) {
  const id = useElementUi(({ renaming }) => (renaming?.place === 'diagram' ? renaming.elementId : undefined));
  const element = useEditor(({ history }) => (id === undefined ? undefined : history.present.elements[id]));
  const line = useElementUi(({ renaming }) => renaming?.line);
  if (!element) return null;
  const { viewport, paneSize } = controls;
  const item = (line && locateLine(drawing, line)) ?? drawing?.locate(element.id);
  const points = line && drawing ? pointsOfLine(drawing, line) : [];
  const [a, b] = points.slice((points.length >> 1) - 1);
  const onLine = a &&
    b && { x: (a.x + b.x - MIN_WIDTH / viewport.scale) / 2, y: (a.y + b.y) / 2 - 14 / viewport.scale, width: 0 };
  const frame = onLine ?? (item && frameOf(item)) ?? { x: 0, y: 0, width: 0 };
  const width = Math.max(MIN_WIDTH, Math.min(MAX_WIDTH, frame.width * viewport.scale));
  const clamp = (value: number, most: number): number => Math.max(EDGE, Math.min(value, most - EDGE));
  const left = clamp(viewport.x + frame.x * viewport.scale, paneSize.width - width);
  const top = clamp(viewport.y + frame.y * viewport.scale, paneSize.height - HEIGHT);
  return (
    <div
      className="absolute z-20 rounded-md bg-raised p-0.5 shadow-raised forced-color-adjust-auto"
      style={{ left, top, width }}
      onKeyDownCapture={({ key }) => {
        // Tab continues from the element, and not from this overlay.
        if (key === 'Tab') boxElement(element.id)?.focus({ preventScroll: true });
      }}
    >
      <RenameBox
        key={element.id}
        element={element}
        onDone={() => {
          const drawn = line && lineElement(line);
          if (drawn) drawn.focus({ preventScroll: true });
          else focusBox(element.id);
        }}
      />
    </div>
  );
}

/** A drop whose result is not drawn yet, in a view that is not fitted. */
interface Drop {
  readonly anchor: Box;
  readonly pointer: Pointer;
}

/** The overlay that makes the diagram editable. It renders only handles and feedback. */
export function DiagramEditor({ pane, drawing, isStale, controls }: EditorProps) {
  const selectedId = useEditor(({ selection }) => (selection.length === 1 ? selection[0] : undefined));
  const [hoveredId, setHoveredId] = useState<string>();
  const isSpaceHeld = useSpaceHeld();
  const isHand = useTool() === 'hand' || isSpaceHeld;
  const handleBox = drawing && !isHand ? findBox(drawing, hoveredId ?? selectedId) : undefined;
  const latest = useRef({ drawing, controls, handleBox, isSpaceHeld });
  useLayoutEffect(() => {
    latest.current = { drawing, controls, handleBox, isSpaceHeld };
  });

  const drop = useRef<Drop>(undefined);
  useLayoutEffect(() => {
    if (!drawing || isStale || !drop.current || drawing === drop.current.pointer.drawing) return;
    const { anchor, pointer } = drop.current;
    drop.current = undefined;
    const moved = findBox(drawing, anchor.id) ?? anchor;
    const added = changedElements(pointer.design.elements, currentDesign().elements).added.flatMap(({ id }) => {
      const item = Object.hasOwn(pointer.design.elements, id) ? undefined : drawing.locate(id);
      return (item && frameOf(item)) ?? [];
    });
    const shift = { x: moved.x - anchor.x, y: moved.y - anchor.y };
    const change = { point: pointer.point, shift, whole: drawing.view, added: frameAround(added) };
    controls.put(viewAfterDrop(controls.viewport, change, controls.paneSize));
  }, [drawing, isStale, controls]);

  useEffect(() => {
    const element = pane.current;
    if (!element) return undefined;
    const inPane = ({ x, y }: Position): Position => {
      const { left, top } = element.getBoundingClientRect();
      return { x: x - left, y: y - top };
    };
    const surface: Surface = {
      pointerAt: (at) => {
        const { drawing: shown, controls: view } = latest.current;
        const [{ x, y }, { scale, ...origin }] = [inPane(at), view.viewport];
        const point = { x: (x - origin.x) / scale, y: (y - origin.y) / scale };
        return shown && { design: currentDesign(), drawing: shown, point, scale };
      },
      contains: (at) => {
        const { x, y } = inPane(at);
        return x >= 0 && y >= 0 && x <= element.clientWidth && y <= element.clientHeight;
      },
      keepInPlace: (anchor, pointer) => {
        setHoveredId(undefined);
        const { put, viewport, isFitted } = latest.current.controls;
        if (isFitted) return;
        drop.current = anchor && { anchor, pointer };
        put(viewport);
      },
    };
    const zone = createDropZone(surface);
    registerDropZone(zone);
    const detach = attachPointer({
      ...surface,
      pane: element,
      zone,
      isPanning: () => latest.current.isSpaceHeld,
      handleBox: () => latest.current.handleBox,
      panToward: (at) => {
        const { drawing: shown, controls: view } = latest.current;
        if (!shown || view.isFitted) return false;
        const next = edgePan(view.viewport, inPane(at), shown.view, view.paneSize);
        if (next) view.put(next);
        return next !== undefined;
      },
    });
    const hover = ({ target, pointerType, buttons, clientX: x, clientY: y }: PointerEvent): void => {
      if (pointerType === 'touch' || buttons !== 0 || (target instanceof Element && target.closest('[data-handle]')))
        return;
      const pointer = surface.pointerAt({ x, y });
      const [box] = pointer ? hitBoxes(pointer.drawing, pointer.point) : [];
      setHoveredId(box?.isStandby === false && !isCallout(box.id) ? box.id : undefined);
    };
    const leave = (): void => setHoveredId(undefined);
    element.addEventListener('pointermove', hover);
    element.addEventListener('pointerleave', leave);
    return () => {
      element.removeEventListener('pointermove', hover);
      element.removeEventListener('pointerleave', leave);
      registerDropZone(undefined);
      detach();
    };
  }, [pane]);

  const { x, y, scale } = controls.viewport;
  return (
    <>
      {drawing && (
        <svg aria-hidden="true" className="pointer-events-none absolute inset-0 size-full contain-strict">
          <g transform={`translate(${x} ${y}) scale(${scale})`}>
            <GestureMarks drawing={drawing} controls={controls} />
            {handleBox && <LinkHandle box={handleBox} scale={scale} />}
            {!isHand && <LineEndHandles drawing={drawing} scale={scale} />}
          </g>
        </svg>
      )}
      <GestureHint />
      <RenameOverlay drawing={drawing} controls={controls} />
    </>
  );
}
