import { BOX_ROLES, type Role, type Shaped } from '#core/model/look.ts';
import { ICON_SHAPES } from '#diagram/dot/dotLook.ts';
import { shapedAs } from '#diagram/model/docsLook.ts';
import { assign, isCluster, type DotGraph, type DotSubgraph } from '#formats/dot/dotGraph.ts';
import { labelLines } from '#formats/dot/labelLines.ts';
import { isDrawnAsDisk, isInvisible, isReplicationLabel } from '../dotFacts.ts';
import { visibleEdges, type VisibleEdge } from '../exported/graphParts.ts';
import { classesOf, isPicture } from '../ownClasses.ts';

type Attributes = Readonly<Record<string, string>>;

/** A visible frame, node or edge, with the role that it would have in one of Quorate's pictures. */
export interface GraphPart {
  readonly owner: 'frame' | 'node' | 'edge';
  readonly attributes: Attributes;
  /** On one line. */
  readonly label: string;
  readonly role: Role;
  /** Undefined if its shape is an icon, or if it is an edge. */
  readonly shaped?: Shaped | undefined;
  readonly hasTwoHeads?: boolean;
}

const IS_ACTIVE = /^(master|primary|active|leader)\b/i;

/** An export has the roles as classes. In any other graph they follow from disks and replication: its source is writable, and its target passive. */
export function readParts(graph: DotGraph): GraphPart[] {
  const labelOf = (attributes: Attributes, name: string): string =>
    labelLines(attributes, 'label', { name, graph: graph.name }).join(' ').replace(/\s+/g, ' ').trim();
  const isExport = isPicture(graph);
  const nodes = graph.nodes
    .filter(({ attributes }) => !isInvisible(attributes) && attributes['shape'] !== 'point')
    .map(({ name, attributes }) => ({ name, attributes, label: labelOf({ label: '\\N', ...attributes }, name) }));
  const disks = new Set(
    nodes.flatMap(({ name, label, attributes: { shape = '' } }) =>
      isDrawnAsDisk({ name, label, shape: shape.toLowerCase(), color: '' }) ? name : [],
    ),
  );
  const isReplication = ({ from, to, label, source }: VisibleEdge): boolean =>
    isExport
      ? classesOf(source.attributes)[0] === 'replication'
      : (disks.has(from.node) && disks.has(to.node) && label === '') || isReplicationLabel(label);
  const edges = visibleEdges(graph);
  const copies = edges.filter((edge) => isReplication(edge) && disks.has(edge.to.node));
  const sources = new Set(copies.flatMap(({ from, to, heads }) => [from.node, ...(heads === 'both' ? [to.node] : [])]));
  const targets = new Set(copies.flatMap(({ to, heads }) => (heads === 'forward' ? to.node : [])));

  const frameParts = (subgraph: DotSubgraph, inherited: Attributes): GraphPart[] => {
    const attributes = assign(inherited, Object.entries(subgraph.attributes));
    const inner = subgraph.subgraphs.flatMap((one) => frameParts(one, attributes));
    if (!isCluster(subgraph) || isInvisible(attributes) || subgraph.nodes.length === 0) return inner;
    const [label, classes] = [labelOf(attributes, subgraph.name), classesOf(attributes)];
    const isActive = /^(slave|secondary|passive|standby)\b/i.test(label)
      ? false
      : IS_ACTIVE.test(label) || subgraph.nodes.some((name) => sources.has(name));
    const role = isExport
      ? ((['active', 'down', 'server'] as const).find((one) => classes.includes(one)) ?? 'frame')
      : inner.length > 0 || !subgraph.nodes.some((name) => disks.has(name))
        ? 'frame'
        : isActive
          ? 'active'
          : 'server';
    // The Kolab look rounds only these.
    const isRoundedAnyway = isExport && /^(frame|tier)$/.test(classes[0] ?? '');
    return [{ owner: 'frame', attributes, label, role, shaped: isRoundedAnyway ? undefined : 'frame' }, ...inner];
  };
  const nodePart = ({ name, attributes, label }: (typeof nodes)[number]): GraphPart => {
    const part = { owner: 'node', attributes, label } as const;
    if (!isExport) {
      if (disks.has(name)) return { ...part, role: targets.has(name) ? 'passive' : 'writable', shaped: 'disk' };
      return { ...part, role: 'plain', shaped: attributes['shape'] === 'cylinder' ? undefined : 'box' };
    }
    const [type = '', ...rest] = classesOf(attributes);
    const state = rest.find((one): one is Role => Object.hasOwn(BOX_ROLES, one));
    const isShared = /^(volume|resource|set)$/.test(type) && graph.attributes['class'] === 'modern';
    const hasIcon = type === 'box' && Object.hasOwn(ICON_SHAPES, rest[0]?.replace('icon-', '') ?? '');
    return {
      ...part,
      role: state ?? (isShared ? 'shared' : 'plain'),
      shaped: hasIcon ? undefined : shapedAs(type === 'tier' ? 'box' : type),
    };
  };
  const edgePart = (edge: VisibleEdge): GraphPart => {
    const { attributes } = edge.source;
    const isRelation = isExport && /^(dependency|member)$/.test(attributes['class'] ?? '');
    const isCut = isExport && attributes['style'] === 'dotted' && attributes['class'] !== 'member';
    return {
      owner: 'edge',
      attributes,
      label: labelOf(attributes, ''),
      role: isCut ? 'interrupted' : isReplication(edge) ? 'replication' : isRelation ? 'dependency' : 'line',
      hasTwoHeads: edge.heads === 'both',
    };
  };
  return [
    ...graph.subgraphs.flatMap((subgraph) => frameParts(subgraph, graph.attributes)),
    ...nodes.map(nodePart),
    ...edges.map(edgePart),
  ];
}
