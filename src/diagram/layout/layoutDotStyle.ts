import { dotText } from '../../formats/dot/dotText.ts';
import type { DotStyle } from '../dot/dotStyle.ts';
import { titleOf } from '../model/titleOf.ts';

const FONT = ['fontname', 'Helvetica'] as const;

/** Writes only what the layout of the docs style depends on, so that two diagrams with the same text have the same layout. */
export const layoutDotStyle: DotStyle = {
  graph: () => [FONT],
  nodes: [FONT],
  edges: [FONT],
  group: (group, diagram) => [['label', dotText(titleOf(group, diagram))]],
  boxesOf: () => [],
  box: (box) => [['label', dotText(box.label)]],
  arrow: (arrow) => (arrow.label === undefined ? [] : [['label', dotText(arrow.label)]]),
  steady: true,
  columns: true,
};
