import { printDot } from '../../formats/dot/printDot.ts';
import { arrangeCards } from '../cards/arrangeCards.ts';
import { writeDot } from '../dot/docsDot.ts';
import type { Diagram } from '../model/diagram.ts';
import type { DrawingStyle } from '../model/theme.ts';
import type { LayoutNeeds } from './layout.ts';
import { layoutDotStyle } from './layoutDotStyle.ts';
import { splitDiagram } from './splitDiagram.ts';
import { tierDot, tierGraph } from './tierGraph.ts';

/** One piece of work for Graphviz. The text is also the key under which its layout is cached. */
export interface LayoutJob {
  readonly dot: string;
  readonly needs: LayoutNeeds;
}

/** One job for each connected part of a diagram, because layout time grows faster than linearly. */
export function layoutJobs(diagram: Diagram, style: DrawingStyle): LayoutJob[] {
  if (style === 'workbench') {
    return arrangeCards(diagram.cards)
      .map(tierGraph)
      .map((graph) => ({
        dot: printDot(tierDot(graph)),
        needs: { boxes: graph.nodes.map((node) => node.id), groups: [], arrows: [] },
      }));
  }
  return splitDiagram(diagram).map((part) => ({
    dot: printDot(writeDot(part, layoutDotStyle, true)),
    needs: {
      boxes: part.boxes.map((box) => box.elementId),
      groups: part.groups.map((group) => group.elementId),
      arrows: part.arrows.map((arrow) => arrow.id),
    },
  }));
}
