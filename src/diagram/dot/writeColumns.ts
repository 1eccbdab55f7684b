import type { ElementId } from '#core/model/element.ts';
import type { DotStatement } from '#formats/dot/dotAst.ts';
import type { Diagram } from '../model/diagram.ts';
import { fillerId } from '../model/diagramTree.ts';
import type { DotNames } from './dotNames.ts';

const INVISIBLE = [['style', 'invis']] as const;

/** Invisible edges that keep boxes in columns in a top-to-bottom diagram. */
export function writeColumns({ direction, stacks, fillers }: Diagram, names: DotNames): DotStatement[] {
  const line = (tail: string, head: string): DotStatement => ({
    statement: 'edge',
    tail,
    head,
    attributes: INVISIBLE,
  });
  if (direction === 'TB') {
    return [
      ...stacks.map(({ elementIds: [upper, lower] }) => line(names.nodeOf(upper), names.nodeOf(lower))),
      ...fillers.map(({ groupId, below }) => line(names.nodeOf(below), names.nodeOf(fillerId(groupId)))),
    ];
  }
  return [];
}

/** The invisible node that reserves space in a group. */
export function writeFiller(groupId: ElementId, { fillers }: Diagram): DotStatement[] {
  if (!fillers.some((filler) => filler.groupId === groupId)) return [];
  return [{ statement: 'node', name: fillerId(groupId), attributes: [['label', ''], ...INVISIBLE] }];
}
