import type { Diagram } from '../model/diagram.ts';
import type { DotPlan, PlannedEdge } from './dotPlan.ts';
import type { Line, Outline } from './outline.ts';

/** The plan of a diagram that has the form of a figure of the Kolab documentation, and therefore gets that figure's DOT. */
export function planKolabDot(outline: Outline, { direction, stacks }: Diagram): DotPlan | undefined {
  if (!(direction === 'LR' ? isDrbdFigure(outline) : isGlusterFigure(outline))) return undefined;
  const columns = (direction === 'TB' ? stacks : []).map(({ elementIds: [tail, head] }): PlannedEdge => ({
    tail,
    head,
    attributes: [],
  }));
  const edgeOf = (line: Line): PlannedEdge => {
    const { from, to, turned } = line.arrow;
    if (direction === 'TB') return { tail: from, head: to, line, attributes: [['constraint', 'false']] };
    return { ...(turned ? { tail: to, head: from, isTurned: true } : { tail: from, head: to }), line, attributes: [] };
  };
  const edges = [...columns, ...outline.lines.map(edgeOf)];
  return { direction, isRanked: false, nodes: outline.leaves, edges };
}

/** Two servers that hold only disks, with a resource from left to right and perhaps one back, and services beside them. */
function isDrbdFigure({ leaves, frames, lines }: Outline): boolean {
  const servers = [...frames.values()].filter(({ shape }) => shape === 'server');
  const resources = lines.filter(({ isLevel, arrow }) => isLevel && arrow.sideBySide !== true);
  return (
    servers.length === 2 &&
    frames.size === (servers[0]?.parentId === undefined ? 2 : 3) &&
    servers[0]?.parentId === servers[1]?.parentId &&
    resources.length <= 2 &&
    resources[0]?.arrow.backward === false &&
    leaves.every(({ box, parentId }) => box?.shape === (parentId === undefined ? 'service' : 'disk')) &&
    lines.every(({ isLevel, arrow }) => isLevel || arrow.meaning === 'use')
  );
}

/** A cluster of two clients beside a pool of two nodes. */
function isGlusterFigure({ leaves, frames, lines }: Outline): boolean {
  const parts = [...frames.values(), ...leaves.map(({ box }) => box)].map((part) => part?.shape);
  return (
    parts.join(' ') === 'cluster server server pool server server disk mount disk mount disk disk disk disk' &&
    lines.map(({ arrow }) => arrow.meaning).join(' ') === 'replication use use' &&
    lines.every(({ arrow }) => arrow.sideBySide === true || arrow.toBorderOf !== undefined)
  );
}
