import type { LayoutArrow, LayoutBox } from '../layout/layout.ts';
import type { DiagramStatus, DrawnArrow, DrawnBox, DrawnGroup } from '../model/diagram.ts';
import type { Palette } from '../model/theme.ts';
import type { Shape } from './drawing.ts';

/** What a part looks at besides itself. */
export interface RenderContext {
  readonly palette: Palette;
  readonly status: DiagramStatus;
  readonly title: string;
  /** Frames have a line only. */
  readonly isOutlined: boolean;
}

/** How one style draws the parts. */
export interface Renderer {
  group(group: DrawnGroup, place: LayoutBox, look: RenderContext): Shape[];
  /** What of a group lies above the arrows. */
  caption?(group: DrawnGroup, place: LayoutBox, look: RenderContext): Shape[];
  box(box: DrawnBox, place: LayoutBox, look: RenderContext): Shape[];
  arrow(arrow: DrawnArrow, place: LayoutArrow, look: RenderContext): Shape[];
}
