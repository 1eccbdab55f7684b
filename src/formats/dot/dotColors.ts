import type { DotGraph, DotSubgraph } from './dotGraph.ts';

type Attributes = Readonly<Record<string, string>>;

const COLOR_ATTRIBUTES = ['color', 'fillcolor', 'pencolor', 'bgcolor', 'fontcolor'];

/** The colors of a color list such as "red;0.3:blue", each with its color scheme: "/blues9/3". */
export function colorsIn(attributes: Attributes, name: string): string[] {
  const scheme = attributes['colorscheme'] ?? '';
  return (attributes[name] ?? '')
    .split(':')
    .map((entry) => (entry.split(';')[0] ?? '').trim().toLowerCase())
    .filter((color) => color !== '')
    .map((color) =>
      scheme !== '' && /^\w+$/.test(color) && !/^(black|white|lightgrey)$/.test(color) ? `/${scheme}/${color}` : color,
    );
}

/** A color as #rrggbb. Empty if it is transparent, and undefined if it is unknown. */
export function resolveColor(text: string, colors: DotGraph['colors']): string | undefined {
  if (/^(none|invis|transparent)$/.test(text)) return '';
  const full = /^#[0-9a-f]{3}$/.test(text) ? text.replace(/\w/g, '$&$&') : text.replace(/ /g, '');
  const [, rgb, alpha] = /^(#[0-9a-f]{6})([0-9a-f]{2})?$/.exec(colors?.get(text) ?? full) ?? [];
  if (alpha === '00') return '';
  return rgb === '#000000' && !/black$|gr[ae]y0$|^[#\d.]/.test(text) ? undefined : rgb;
}

/** The colors of a graph that only Graphviz can resolve: names and HSV values. */
export function namedColorsOf(graph: DotGraph): string[] {
  const ofSubgraph = (
    { attributes, subgraphs }: Pick<DotSubgraph, 'attributes' | 'subgraphs'>,
    outer: Attributes,
  ): Attributes[] => {
    const own = { ...outer, ...attributes };
    return [own, ...subgraphs.flatMap((inner) => ofSubgraph(inner, own))];
  };
  const all = [...[...graph.nodes, ...graph.edges].map(({ attributes }) => attributes), ...ofSubgraph(graph, {})];
  const colors = all.flatMap((attributes) => COLOR_ATTRIBUTES.flatMap((name) => colorsIn(attributes, name)));
  return [...new Set(colors)].filter((color) => /^[\w/ .,]{1,60}$/.test(color));
}
