import type { DotAttributes } from '#formats/dot/dotAst.ts';
import type { Diagram, DiagramStatus, DrawnArrow, DrawnBox, DrawnGroup } from '../model/diagram.ts';

/** The DOT attributes that a style gives the parts of a diagram. A style does not affect nesting, edge ends or directions. */
export interface DotStyle {
  /** The attributes of a Graphviz cluster (subgraph), including its label. */
  group(group: DrawnGroup, diagram: Diagram): DotAttributes;
  /** The node defaults of a group: the attributes that all its `boxes` share. */
  boxesOf(boxes: readonly DrawnBox[], diagram: Diagram): DotAttributes;
  /** The attributes of a node, without the defaults from `boxesOf`. `name` is the node's name and default label. */
  box(
    box: DrawnBox,
    context: { readonly status: DiagramStatus; readonly name: string; readonly common: DotAttributes },
  ): DotAttributes;
  arrow(arrow: DrawnArrow): DotAttributes;
}
