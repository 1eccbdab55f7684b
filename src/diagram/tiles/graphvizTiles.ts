import { once } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { Finding } from '#core/rules/rule.ts';
import { drawGraphviz, viewOfPicture, type GraphvizLayout } from '../drawing/drawGraphviz.ts';
import { docsSubjects } from '../drawing/docsSubjects.ts';
import type { DrawingItem } from '../drawing/drawing.ts';
import { legendOf } from '../legend/legendOf.ts';
import type { Diagram } from '../model/diagram.ts';
import { paletteFor } from '../model/paletteFor.ts';
import { placeFindings } from '../model/placeFindings.ts';
import type { DrawingTheme } from '../model/theme.ts';
import { itemsById, shownAs } from './itemsById.ts';
import type { DrawnTile, TiledDrawing } from './tiledDrawing.ts';

/** A diagram whose DOT Graphviz has drawn. */
export interface DrawnDot {
  readonly diagram: Diagram;
  readonly index: DesignIndex;
  readonly layout: GraphvizLayout;
}

/** Graphviz's picture as the drawing that the page edits. It is one tile, on the background that the DOT has. */
export function graphvizTiles(
  { diagram, index, layout }: DrawnDot,
  findings: readonly Finding[],
  theme: DrawingTheme = 'light',
): TiledDrawing {
  const { picture } = layout;
  const view = viewOfPicture(picture);
  const plain = drawGraphviz(layout, docsSubjects(diagram));
  const worst = placeFindings(findings, index, itemsById(plain));
  const drawn = worst.size === 0 ? plain : drawGraphviz(layout, docsSubjects(diagram, worst));
  const shapes = [{ tag: 'rect', ...view, fill: picture.paper } as const];
  const paper: DrawingItem = {
    key: 'paper',
    elementId: '',
    kind: 'box',
    label: '',
    frame: view,
    shapes,
    isCaption: true,
  };
  const items = [paper, ...drawn];
  const tile: DrawnTile = { id: 'graphviz', x: 0, y: 0, bounds: view, items: () => items, findings: () => findings };
  const byId = itemsById(items);
  return {
    title: diagram.title,
    view,
    palette: paletteFor({ style: 'docs', theme }, diagram.look),
    tiles: drawn.length === 0 ? [] : [tile],
    boxCount: drawn.filter(({ kind, isCaption }) => kind === 'box' && !isCaption).length || drawn.length,
    centerX: picture.width / 2,
    layout: () => undefined,
    locate: (elementId) => {
      const id = shownAs(
        index,
        elementId,
        (one) => byId.has(one),
        (one) => byId.get(one)?.kind === 'arrow',
      );
      const item = byId.get(id ?? '');
      return item && { tile, item };
    },
    legend: once(() => legendOf(diagram, 'docs')),
  };
}
