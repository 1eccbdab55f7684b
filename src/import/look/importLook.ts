import { asOwnLook, simplestLook, type LookChoice, type OwnLook, type Role } from '#core/model/look.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';
import { isPicture } from '../ownClasses.ts';
import { colorsOf, SKETCH_ROLES } from '../readPaint.ts';
import { readParts, type GraphPart } from './readParts.ts';
import { takeLook } from './takeLook.ts';

/**
 * The look that an imported graph keeps. Where its boxes, frames or arrows differ in color, each keeps its own, and the look has none for them: a
 * box without a color could not undo it. The only box, frame or arrow of a sketch sets no rule either.
 */
export function importLook(graph: DotGraph, hasStorage: boolean): LookChoice {
  if (isPicture(graph)) return takeLook(graph, graph.attributes['class'] === 'modern' ? 'modern' : 'kolab');
  const parts = readParts(graph).map((part): GraphPart =>
    hasStorage
      ? part
      : { ...part, role: SKETCH_ROLES[part.owner], shaped: part.shaped === 'disk' ? undefined : part.shaped },
  );
  const mixed = Object.values(SKETCH_ROLES).filter((role) => {
    const own = parts.filter((part) => part.role === role);
    if (own.length === 1 && !hasStorage) return true;
    return new Set(own.map(({ owner, attributes }) => JSON.stringify(colorsOf(owner, attributes, graph)))).size > 1;
  });
  const { colors = {}, ...look } = asOwnLook(takeLook(graph, 'kolab', parts));
  const kept = Object.entries(colors).filter(([role]) => !mixed.includes(role as Role));
  return simplestLook({ ...look, colors: Object.fromEntries(kept) } satisfies OwnLook);
}
