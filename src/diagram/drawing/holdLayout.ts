import type { Rect } from '../layout/layout.ts';
import { atOrigin } from '../layout/packLayouts.ts';
import { segmentHits, segmentsOf } from '../layout/rects.ts';
import { routeEdges, type Routing } from '../layout/routes/routeEdges.ts';
import type { Diagram } from '../model/diagram.ts';
import { fitCard } from '../typeset/fitCard.ts';
import { cardParts, partsOf, type DiagramLayout, type Part } from './parts.ts';

export interface LaidOutDiagram {
  readonly diagram: Diagram;
  readonly layout: DiagramLayout;
}

/** Puts the frames and boxes of a diagram where they are in the healthy one, and routes its lines there. Undefined if the two have different boxes. */
export function holdLayout(own: LaidOutDiagram, healthy: LaidOutDiagram): DiagramLayout | undefined {
  const { rects, contents } = healthy.layout;
  if (own.layout.rects.size !== rects.size || [...rects.keys()].some((id) => !own.layout.rects.has(id)))
    return undefined;
  const parents = new Map(
    healthy.layout.parts.flatMap(({ graph }) => graph.nodes.map(({ id, parentId }) => [id, parentId] as const)),
  );
  const moved = new Set<string>();
  for (const { id, parentId } of own.layout.parts.flatMap(({ graph }) => graph.nodes)) {
    if (parents.get(id) !== parentId || moved.has(parentId)) moved.add(id);
  }
  if ([...rects].every(([id, rect]) => moved.has(id) || isSame(rect, own.layout.rects.get(id)))) return own.layout;
  const parts = fitCards(own.diagram, healthy.diagram);
  if (!parts?.[0]) return undefined;
  const graph = {
    ...parts[0].graph,
    nodes: parts.flatMap((part) => part.graph.nodes),
    edges: parts.flatMap((part) => part.graph.edges),
  };
  const first = routeEdges(graph, rects, new Set());
  const urgent = new Set(first.shortages.flatMap(({ labelOf }) => labelOf ?? []));
  const second = urgent.size === 0 ? first : routeEdges(graph, rects, urgent);
  const { routes } = struckLabels(second) > struckLabels(first) ? first : second;
  return { ...atOrigin({ rects, routes, contents }), parts };
}

/** The number of labels that found no free place, and lie on another line. */
function struckLabels({ routes, shortages }: Routing): number {
  return [...new Set(shortages.flatMap(({ labelOf }) => labelOf ?? []))].filter((id) => {
    const label = routes.get(id)?.label;
    return (
      label &&
      [...routes].some(
        ([other, { points }]) => other !== id && segmentsOf(points).some((one) => segmentHits(one, label)),
      )
    );
  }).length;
}

function isSame(a: Rect, b: Rect | undefined): boolean {
  return b !== undefined && (['x', 'y', 'width', 'height'] as const).every((key) => Math.abs(a[key] - b[key]) < 0.01);
}

/** The parts with each card typeset into its healthy size. Undefined if one does not fit. */
function fitCards(diagram: Diagram, healthy: Diagram): readonly Part[] | undefined {
  const typeset = partsOf(healthy).flatMap(({ cards }) => cards);
  const places = new Map(typeset.map((one) => [one.card.elementId, one]));
  let fits = true;
  const parts = cardParts(diagram, (own) => {
    const fitted = fitCard(own, places.get(own.card.elementId) ?? own);
    fits &&= fitted !== undefined;
    return fitted ?? own;
  });
  return fits ? parts : undefined;
}
