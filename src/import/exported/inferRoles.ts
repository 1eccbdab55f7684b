import { groupBy } from '#core/model/groupBy.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import type { DotNode, DotSubgraph } from '#formats/dot/dotGraph.ts';
import { isReplicationLabel } from '../dotFacts.ts';
import type { ImportProblem } from '../draft.ts';
import type { PartRole } from './drawnTopology.ts';
import type { Nesting, VisibleEdge } from './graphParts.ts';

/** A visible node. */
export interface Box {
  readonly node: DotNode;
  readonly name: string;
  readonly details: readonly string[];
  /** The subgraphs that contain the node, innermost first. */
  readonly around: readonly DotSubgraph[];
}

interface BoxGraph {
  readonly boxes: readonly Box[];
  readonly edges: readonly VisibleEdge[];
  readonly nesting: Nesting;
  /** True if Quorate wrote a `class` on every part of this graph, so a part without a class was added by hand. */
  readonly expectsClasses: boolean;
}

interface Roles {
  ofBox(box: Box): PartRole;
  ofFrame(frame: DotSubgraph): PartRole;
  readonly problems: readonly ImportProblem[];
}

const FRAME_CLASSES: readonly PartRole[] = ['site', 'cluster', 'pool', 'server', 'array', 'filer'];
const BOX_CLASSES: readonly PartRole[] = [
  'disk',
  'layer',
  'nfs-server',
  'lun',
  'controller',
  'switch',
  'export',
  'volume',
  'mount',
  'service',
  'address',
  'quorum',
  'fence',
  'failure-domain',
  'network',
];

/** The role of each node and subgraph, from its `class` or else inferred from its edges and position. Guesses are reported. */
export function inferRoles(graph: BoxGraph): Roles {
  const problems: ImportProblem[] = [];
  const boxes = inferBoxes(graph, problems);
  const frames = inferFrames(graph, boxes, problems);
  return {
    ofBox: (box) => boxes.get(box) ?? 'unknown',
    ofFrame: (frame) => frames.get(frame) ?? 'unknown',
    problems,
  };
}

/** An edge from the perspective of one of its nodes. `other` is absent if the edge ends at the border of a subgraph. */
interface Touch {
  readonly edge: VisibleEdge;
  readonly isStart: boolean;
  readonly other: Box | undefined;
}

function touchesOf({ boxes, edges }: BoxGraph): (box: Box) => readonly Touch[] {
  const byName = new Map(boxes.map((box) => [box.node.name, box]));
  const touches = edges.flatMap((edge) => {
    const [from, to] = [edge.from, edge.to].map(({ node, border }) => (border === '' ? byName.get(node) : undefined));
    return [
      { box: from, edge, isStart: true, other: to },
      { box: to, edge, isStart: false, other: from },
    ];
  });
  const byBox = groupBy(touches, ({ box }) => box);
  return (box) => byBox.get(box) ?? [];
}

function inferBoxes(graph: BoxGraph, problems: ImportProblem[]): ReadonlyMap<Box, PartRole> {
  const roles = new Map<Box, PartRole>();
  const touching = touchesOf(graph);
  const assign = (rule: (box: Box) => PartRole | false | undefined): void => {
    for (const box of graph.boxes) {
      const role = roles.has(box) ? undefined : rule(box);
      if (role) roles.set(box, role);
    }
  };
  const framesWith = (role: PartRole): ReadonlySet<DotSubgraph | undefined> =>
    new Set(graph.boxes.filter((box) => roles.get(box) === role).flatMap((box) => box.around[0] ?? []));
  const lines = (box: Box): Touch[] => touching(box).filter(({ edge }) => edge.heads === 'none');
  const arrows = (box: Box, isStart: boolean): Touch[] =>
    touching(box).filter((touch) => touch.edge.heads === 'forward' && touch.isStart === isStart);
  const isFramed = (box: Box | undefined): boolean => box?.around[0] !== undefined;
  const hasRole = (box: Box | undefined, role: PartRole): boolean => box !== undefined && roles.get(box) === role;

  assign(({ node }) => BOX_CLASSES.find((role) => role === node.attributes['class']));
  const unclassed = graph.boxes.filter((box) => !roles.has(box));
  assign((box) => arrows(box, true).some(({ edge }) => edge.label === 'fences') && 'fence');
  assign((box) => arrows(box, true).some(({ edge }) => edge.label === 'votes') && 'quorum');
  assign((box) => isIpAddress(box.name) && 'address');
  const isSibling = (box: Box, { other }: Touch): boolean => isFramed(box) && other?.around[0] === box.around[0];
  const isBesideItsAddress = (box: Box): boolean =>
    arrows(box, false).some((touch) => hasRole(touch.other, 'address') && isSibling(box, touch));
  assign((box) => isBesideItsAddress(box) && 'service');
  // A path leads from a server through a switch and a controller to a LUN in the same array.
  assign((box) => lines(box).length > 0 && lines(box).every((line) => !line.isStart && isSibling(box, line)) && 'lun');
  assign((box) => lines(box).some(({ isStart, other }) => isStart && hasRole(other, 'lun')) && 'controller');
  assign((box) => lines(box).some(({ isStart, other }) => isStart && hasRole(other, 'controller')) && 'switch');
  assign((box) => {
    const replicates = ({ edge }: Touch): boolean =>
      edge.heads !== 'none' && (isReplicationLabel(edge.label) || edge.heads === 'both');
    return isFramed(box) && (touching(box).some(replicates) || box.node.attributes['shape'] === 'cylinder') && 'disk';
  });
  assign(
    (box) => !isFramed(box) && lines(box).some(({ edge }) => isIpAddress(edge.label.split(',')[0] ?? '')) && 'network',
  );
  assign((box) => {
    const usesStorage = arrows(box, true).length > 0;
    const isUsed = arrows(box, false).some(({ other }) => !hasRole(other, 'address'));
    if (isFramed(box)) return box.node.attributes['shape'] === 'box' && box.details.length > 0 && 'service';
    return usesStorage && !isUsed && 'service';
  });
  assign(
    (box) => isFramed(box) && /\b(disk|ssd|hdd|nvme|drive)\b/i.test(box.name) && !/mount/i.test(box.name) && 'disk',
  );
  // A node that is used from inside another machine must be an NFS export.
  assign((box) => {
    const isRemote = ({ other }: Touch): boolean =>
      other !== undefined &&
      isFramed(other) &&
      !hasRole(other, 'address') &&
      !isBesideItsAddress(other) &&
      !other.around.some((frame) => frame === box.around[0]);
    const isNested = (touch: Touch): boolean => box.around[1] !== undefined && box.around[1] === touch.other?.around[0];
    const isNamedSo = /^Export( \d+)?$/.test(box.node.name);
    const isUsedRemotely = arrows(box, false).some(isRemote);
    return isFramed(box) && (isNamedSo || isUsedRemotely || arrows(box, true).some(isNested)) && 'export';
  });
  assign((box) => isFramed(box) && (arrows(box, true).length > 0 || /^Mount( \d+)?$/.test(box.node.name)) && 'mount');
  assign((box) => arrows(box, false).some(({ other }) => hasRole(other, 'mount')) && isFramed(box) && 'disk');

  const guessed = new Set(graph.expectsClasses ? unclassed : unclassed.filter((box) => !roles.has(box)));
  const [filers, arrays] = [framesWith('export'), framesWith('controller')];
  assign((box) => {
    if (!isFramed(box) || lines(box).length > 0) return undefined;
    if (filers.has(box.around[0])) return 'export';
    if (arrays.has(box.around[0])) return 'lun';
    return /mount|^\//i.test(box.name) ? 'mount' : 'disk';
  });
  for (const box of guessed) {
    const role = roles.get(box);
    if (role) problems.push(guess(`node "${box.node.name}"`, role));
  }
  return roles;
}

function inferFrames(
  { nesting, edges, expectsClasses }: BoxGraph,
  boxes: ReadonlyMap<Box, PartRole>,
  problems: ImportProblem[],
): ReadonlyMap<DotSubgraph, PartRole> {
  const contents = groupBy(boxes, ([box]) => box.around[0]);
  const parents = new Set([...nesting.clusters.values()].map(([parent]) => parent));
  const votedFor = new Set(edges.filter(({ label }) => label === 'votes').map(({ to }) => to.border));
  const roles = new Map<DotSubgraph, PartRole>();
  for (const [frame, around] of nesting.clusters) {
    const holds = (...wanted: readonly PartRole[]): boolean =>
      contents.get(frame)?.some(([, role]) => wanted.includes(role)) === true;
    const isIn = (role: PartRole): boolean => around.some((outer) => roles.get(outer) === role);
    const infer = (): PartRole | undefined => {
      if (holds('address') && parents.has(frame)) return 'cluster';
      if (holds('lun', 'controller')) return 'array';
      if (holds('export') || isIn('server')) return 'filer';
      if (holds('disk', 'mount', 'service', 'quorum') || !parents.has(frame)) return 'server';
      if (isIn('cluster') || isIn('pool')) return 'site';
      // Quorate numbers the DOT subgraphs of pools and clusters, but not of locations.
      if (/^cluster_gfs\d+$/.test(frame.name)) return 'pool';
      const isNumbered = /^cluster_[a-z][a-z0-9]*\d$/.test(frame.name);
      return isNumbered || holds('address', 'fence') || votedFor.has(frame.name) ? 'cluster' : undefined;
    };
    const stated = FRAME_CLASSES.find((role) => role === frame.attributes['class']);
    const inferred = stated ?? infer();
    const role = inferred ?? 'site';
    roles.set(frame, role === 'filer' && isIn('server') ? 'nfs-server' : role);
    if (!stated && (expectsClasses || !inferred)) problems.push(guess(`subgraph "${frame.name}"`, role));
  }
  return roles;
}

function guess(place: string, role: PartRole): ImportProblem {
  return { place, message: `The graph does not specify its type. It was read as class=${role}.` };
}
