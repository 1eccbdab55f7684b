import { asOwnLook, WORDS, type LookChoice, type Word } from '#core/model/look.ts';
import type { DotGraph, DotSubgraph } from '#formats/dot/dotGraph.ts';
import { dotText } from '#formats/dot/dotText.ts';
import { labelLines } from '#formats/dot/labelLines.ts';
import { classesOf, isMarked } from '../ownClasses.ts';

type Attributes = Readonly<Record<string, string>>;

/** An export with the usual labels in place of those of its look, because the import learns from them what things are. */
export function withUsualWords(graph: DotGraph, look: LookChoice): DotGraph {
  const { words } = asOwnLook(look);
  if (!words) return graph;
  const restore = (text: string, usual: readonly Word[]): string =>
    text
      .split(' · ')
      .map((part) => {
        const found = usual.find((one) => part === words[one] || part.startsWith(`${words[one]} for `));
        return found ? found + part.slice(words[found]?.length) : part;
      })
      .join(' · ');
  const relabeled = (attributes: Attributes, usualAt: (line: number, count: number) => readonly Word[]): Attributes => {
    const name = attributes['xlabel'] ? 'xlabel' : 'label';
    const lines = labelLines(attributes, name, { name: '', graph: '' }).map((text) => text.trim());
    const label = lines.map((text, at) => restore(text, usualAt(at, lines.length))).join('\n');
    const { 'label:html': _html, ...rest } = attributes;
    return label === lines.join('\n') || isMarked({ attributes }) ? attributes : { ...rest, [name]: dotText(label) };
  };
  const restoreFrames = (subgraph: DotSubgraph): DotSubgraph => ({
    ...subgraph,
    attributes: relabeled(subgraph.attributes, () => WORDS.server),
    subgraphs: subgraph.subgraphs.map(restoreFrames),
  });
  return {
    ...graph,
    subgraphs: graph.subgraphs.map(restoreFrames),
    nodes: graph.nodes.map((node) => {
      const [type] = classesOf(node.attributes);
      const usualAt = (line: number, count: number): readonly Word[] => {
        if (type === 'resource') return WORDS.line;
        return line === 0 ? (type === 'disk' ? WORDS.disk : []) : line === count - 1 ? WORDS.state : [];
      };
      return { ...node, attributes: relabeled({ label: dotText(node.name), ...node.attributes }, usualAt) };
    }),
    edges: graph.edges.map((edge) => {
      const usual = edge.attributes['dir'] === 'both' ? WORDS.line.toReversed() : WORDS.line;
      const isReplication = edge.attributes['class'] === 'replication';
      return isReplication ? { ...edge, attributes: relabeled(edge.attributes, () => usual) } : edge;
    }),
  };
}
