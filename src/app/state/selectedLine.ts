import { isCallout, ownerOf } from '#core/model/appearance.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Subject } from '#diagram/drawing/drawing.ts';
import type { TiledDrawing, TileItem } from '#diagram/tiles/tiledDrawing.ts';
import { engine } from '#engine/editorEngine.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { currentDesign, select, useEditor, type EditorState, type SelectedLine } from './store.ts';

/** The line that an item of the drawing shows. Undefined for a box or frame. A callout is selected like a line, because it is no element either. */
export function lineOf({ kind, key, elementId, alsoIds = [] }: Subject): LineRef | undefined {
  return kind === 'arrow' || isCallout(elementId)
    ? { elementIds: [...new Set([ownerOf(elementId), ...alsoIds])], key: key.slice(key.indexOf('~') + 1) }
    : undefined;
}

export function showsLine(item: Subject, line: LineRef | undefined): boolean {
  const own = line && lineOf(item);
  return own !== undefined && own.key === line?.key && own.elementIds.includes(line.elementIds[0] ?? '');
}

/** The item that draws a line or a callout. */
export function locateLine(drawing: TiledDrawing | undefined, line: LineRef): TileItem | undefined {
  const tile = drawing?.locate(line.elementIds[0] ?? '')?.tile;
  const item = tile?.items().find((one) => !one.isCaption && showsLine(one, line));
  return tile && item && { tile, item };
}

/** The line of a DOM node of the diagram. A handle belongs to the selected line. */
export function lineAt(target: EventTarget | null): LineRef | undefined {
  if (!(target instanceof Element)) return undefined;
  if (target.closest('[data-line-end]')) return selectedLine();
  const { line: key, owners = '' } = target.closest<SVGElement>('[data-line]')?.dataset ?? {};
  return key === undefined ? undefined : { elementIds: owners.split(' '), key };
}

/** The element of a DOM node in the diagram or the outline. A line such as a dependency is none, so that no key acts on its source. */
export function elementAt(target: EventTarget | null): ElementId | undefined {
  const line = lineAt(target);
  if (line) return elementsOf(line)[0];
  return (target instanceof Element && target.closest('[data-element]')?.getAttribute('data-element')) || undefined;
}

function elementsOf(line: LineRef): readonly ElementId[] {
  return engine.line(currentDesign(), line)?.isElement ? line.elementIds : [];
}

export function selectLine(line: SelectedLine): void {
  select(elementsOf(line), line);
}

/** Selects the box, row, frame or line of a DOM node. False for the background, which clears the selection. */
export function selectAt(target: EventTarget | null): boolean {
  const [line, id] = [lineAt(target), elementAt(target)];
  // A press that may start a drag does not move the focus.
  if (line && target instanceof Element) target.closest<SVGElement>('[data-line]')?.focus({ preventScroll: true });
  if (line) selectLine(line);
  else select(id === undefined ? [] : [id]);
  return (line ?? id) !== undefined;
}

/** The selected line, unless an undo has since selected something else. */
export function selectedLine(
  { line, selection, history }: EditorState = useEditor.getState(),
): SelectedLine | undefined {
  const exists = line?.elementIds.some((id) => history.present.elements[id]);
  return exists && (selection.length === 0 || selection === line?.elementIds) ? line : undefined;
}
