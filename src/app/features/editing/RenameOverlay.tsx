import { frameOf } from '../../../diagram/tiles/frameOf.ts';
import { boxElement, focusBox } from '../../commands/focusBox.ts';
import { RenameBox } from '../../components/RenameBox.tsx';
import { useElementUi } from '../../state/elementUi.ts';
import { useEditor } from '../../state/store.ts';
import type { EditorProps } from '../diagram/DiagramPane.tsx';

/** In pixels. */
const [MIN_WIDTH, MAX_WIDTH, HEIGHT, EDGE] = [160, 320, 48, 4];

/** The text box for a new name, over the element's title. It has the page's text size at any zoom. */
export function RenameOverlay({ drawing, controls }: Pick<EditorProps, 'drawing' | 'controls'>) {
  const id = useElementUi(({ renaming }) => (renaming?.place === 'diagram' ? renaming.elementId : undefined));
  const element = useEditor(({ history }) => (id === undefined ? undefined : history.present.elements[id]));
  if (!element) return null;
  const { viewport, paneSize } = controls;
  const item = drawing?.locate(element.id);
  const frame = (item && frameOf(item)) ?? { x: 0, y: 0, width: 0 };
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
      <RenameBox key={element.id} element={element} onDone={() => focusBox(element.id)} />
    </div>
  );
}
