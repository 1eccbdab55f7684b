import { asOwnLook, ROLE_TITLES, WORDS, type LookChoice } from '#core/model/look.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';
import { hexOf } from '#diagram/model/docsLook.ts';
import { lookOf } from '#diagram/model/lookOf.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';
import { isPicture } from '../ownClasses.ts';
import { colorIn, colorsOf, fontOf, isDark, shapeOf, stylesOf, WHITE } from '../readPaint.ts';
import type { GraphPart } from './readParts.ts';

/** The attributes that change how a graph is painted, and that a look has no setting for. */
const PAINT = /^(penwidth|arrow(head|tail|size)|peripheries|image|gradientangle|labeljust|labelloc|label:html)$/;
const LAYOUT = /^(rankdir|splines|nodesep|ranksep|layout|size|ratio|concentrate)$/;

/** What a graph has that the look taken from it lacks, in sentences. */
export function listNotTaken(graph: DotGraph, parts: readonly GraphPart[], choice: LookChoice): string[] {
  const { font, textSize, shapes, light } = lookOf(choice);
  const isExport = isPicture(graph);
  const own = parts.filter(({ attributes }) => !attributes['tinted']);
  const sentence = (lead: string, values: readonly string[]): string[] =>
    values.length === 0 ? [] : [`${lead}: ${joinFirstNames([...new Set(values)].map((one) => one.slice(0, 60)))}.`];
  const colors = own.flatMap(({ owner, attributes, role }) => {
    const [{ line = '', fill }, pen] = [colorsOf(owner, attributes, graph), light.pens[role]];
    const pairs = [
      [line, hexOf(pen.line)],
      [fill ?? WHITE, hexOf(pen.fill ?? WHITE)],
    ];
    return pairs.flatMap(([given = '', taken]) => (given === taken || light.series.includes(given) ? [] : given));
  });
  const patterned = own.filter(({ role, attributes }) => {
    const { pattern } = light.pens[role];
    return pattern !== undefined && !stylesOf(attributes).includes(pattern);
  });
  const words: readonly string[] = [...Object.values(WORDS).flat(), ...Object.values(asOwnLook(choice).words ?? {})];
  const nodes = own.filter(({ owner }) => owner === 'node');
  const foreign = isExport ? [] : own;
  const background = colorIn(graph.attributes, ['bgcolor'], graph) ?? WHITE;
  return [
    ...sentence(
      'Other fonts',
      nodes.flatMap(({ attributes }) => (fontOf(attributes) === font.name ? [] : attributes['fontname'] || 'Times')),
    ),
    ...sentence(
      'Other font sizes',
      foreign.flatMap(({ attributes: { fontsize } }) =>
        fontsize && Number(fontsize) !== textSize ? `${fontsize} pt` : [],
      ),
    ),
    ...(isDark(graph)
      ? ['The colors, because the background is dark. Take them from the light form of the graph.']
      : [
          ...sentence('Other colors, because a role has one line and one fill, which must keep text readable', colors),
          ...sentence('The background, which follows the theme', background === WHITE ? [] : [background]),
        ]),
    ...sentence(
      'Other shapes',
      own.flatMap(({ owner, attributes, shaped }) => {
        const shape = shapeOf(owner, attributes);
        return shaped && shape !== shapes[shaped] ? shape.replace('shape=', '') : [];
      }),
    ),
    ...sentence(
      'Solid outlines, where a pattern shows the state',
      patterned.map(({ role }) => ROLE_TITLES[role].toLowerCase()),
    ),
    ...sentence(
      'Attributes that a look has no setting for',
      foreign.flatMap(({ attributes }) => [
        ...Object.keys(attributes)
          .filter((name) => PAINT.test(name) && attributes[name] !== '')
          .map((name) => (name === 'label:html' ? 'HTML labels' : name)),
        ...stylesOf(attributes).flatMap((style) => (/^(filled|solid|rounded)$/.test(style) ? [] : `style=${style}`)),
      ]),
    ),
    ...sentence(
      'The layout, which belongs to a view',
      isExport ? [] : Object.keys(graph.attributes).filter((name) => LAYOUT.test(name)),
    ),
    ...sentence(
      'Labels that are names, or have no usual label to replace',
      foreign.flatMap(({ label }) => (label === '' || words.includes(label) ? [] : `“${label.slice(0, 30)}”`)),
    ),
  ];
}
