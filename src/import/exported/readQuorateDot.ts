import { HTML_LABEL } from '#formats/dot/dotAst.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';
import type { DrawnTopology } from './drawnTopology.ts';
import { isPicture } from '../ownClasses.ts';
import { nestingOf } from './graphParts.ts';
import { readBoxes } from './readBoxes.ts';

const MACHINES = ['server', 'array', 'filer'];
const GRAPH_NAMES = ['drbd', 'glusterfs', 'san', 'nas'];

/** Reads a DOT graph that Quorate wrote, even if it was edited since. Undefined for any other graph. */
export function readQuorateDot(graph: DotGraph): DrawnTopology | undefined {
  const topology = readStyle(graph);
  if (!topology?.parts.some(({ role }) => MACHINES.includes(role))) return undefined;
  if (!graph.attributes['label'] && !graph.attributes[HTML_LABEL]) return topology;
  const notes = { place: 'the label of the graph', message: 'Notes are not imported.' };
  return { ...topology, problems: [...topology.problems, notes] };
}

function readStyle(graph: DotGraph): DrawnTopology | undefined {
  if (isPicture(graph)) return readBoxes(graph, 'picture');
  // `rankdir` has no effect on a subgraph, so other graphs rarely have it there.
  const clusters = [...nestingOf(graph).clusters.keys()].filter(({ attributes }) => 'rankdir' in attributes);
  if (clusters.some(({ attributes }) => MACHINES.includes(attributes['class'] ?? ''))) return readBoxes(graph, 'docs');
  const isOwn =
    GRAPH_NAMES.includes(graph.name) ||
    graph.edges.some(({ attributes }) => /^(One|Two)-Way Replication$/.test(attributes['label'] ?? ''));
  if (!isOwn) return undefined;
  const isWorkbench = graph.attributes['nodesep'] === '0.35' && graph.attributes['ranksep'] === '0.7';
  if (!isWorkbench && clusters.length === 0) return undefined;
  const topology = readBoxes(graph, isWorkbench ? 'old-workbench' : 'old-docs');
  return showsStorage(topology) ? topology : undefined;
}

/** True if the graph clearly shows storage. Without classes, its name and layout alone do not prove that its nodes are disks. */
function showsStorage({ parts, links }: DrawnTopology): boolean {
  return (
    parts.some(({ role }) => role === 'lun' || role === 'export' || role === 'pool') ||
    links.some(({ meaning }) => meaning === 'replication' || meaning === 'mirror')
  );
}
