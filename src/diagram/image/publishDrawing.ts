import { groupBy } from '#core/model/groupBy.ts';
import { joinFirstNames, MAX_LISTED } from '#core/rules/formatNames.ts';
import type { Drawing, DrawingItem, Shape } from '../drawing/drawing.ts';
import type { Diagram } from '../model/diagram.ts';
import { publicIds } from '../model/publicIds.ts';

type Text = Shape & { readonly tag: 'text' };

/** The start of the key of a frame or box. Its title can be an item of its own, with `caption` there. */
const BOX = /^(?:group|box) /;

/** A drawing as the files hold it. */
export interface PublishedDrawing extends Drawing {
  readonly title: string;
  /** The text alternative. */
  readonly description: string;
}

/**
 * The drawing for a file that is passed on. The labels and keys of a drawing can tell more than its picture, so its tooltips, title, description and
 * ids are rebuilt here, from the text that is drawn.
 */
export function publishDrawing(drawing: Drawing, diagram: Pick<Diagram, 'types'>): PublishedDrawing {
  const { items } = drawing;
  const byKey = new Map(items.map((item) => [item.key, item]));
  const textsOf = ({ key, shapes }: DrawingItem): Text[] => {
    const caption = BOX.test(key) ? byKey.get(key.replace(BOX, 'caption ')) : undefined;
    return [...shapes, ...(caption?.shapes ?? [])].filter((shape) => shape.tag === 'text');
  };
  const phrases = new Map(items.map((item) => [item.key, phrasesOf(textsOf(item), item.isUnwrapped)]));
  const nameOf = (key = ''): string => phrases.get(key)?.[0] ?? '';
  const detailsOf = ({ key, state = '' }: DrawingItem): string[] => {
    const own = phrases.get(key) ?? [];
    return [...own.slice(1), ...state.split(', ').filter((word) => !own.some((text) => text.includes(word)))];
  };
  const boxes = items.filter(({ key }) => BOX.test(key) && nameOf(key) !== '');
  const namesakes = groupBy(boxes, ({ key }) => nameOf(key));
  const placeOf = (key: string): string => {
    const home = namesakes.get(nameOf(key))?.length === 1 ? '' : nameOf(byKey.get(key)?.parentKey);
    return `${nameOf(key) || `a ${byKey.get(key)?.kind ?? 'box'}`}${home && ` in ${home}`}`;
  };
  const labelOf = (item: DrawingItem): string => {
    const { key, connector, parentKey } = item;
    if (!connector) return list(nameOf(key), ...detailsOf(item), nameOf(parentKey) && `in ${nameOf(parentKey)}`);
    const [from, to] = [placeOf(connector.fromKey), placeOf(connector.toKey)];
    if (item.verb) return withWords(`${from} ${item.verb} ${to}`, [nameOf(key), ...detailsOf(item)]);
    const ends = connector.heads === 'forward' ? `from ${from} to ${to}` : `between ${from} and ${to}`;
    return `${withWords(nameOf(key) || (connector.heads === 'none' ? 'Line' : 'Arrow'), detailsOf(item))} ${ends}`;
  };

  const contents = groupBy(boxes, ({ parentKey }) => (nameOf(parentKey) === '' ? undefined : parentKey));
  const outermost = contents.get(undefined) ?? [];
  const describe = (item: DrawingItem): string => withWords(nameOf(item.key), detailsOf(item));
  const sentences = [
    ...outermost.filter(({ key }) => !contents.has(key)).map(describe),
    ...items.flatMap((item) => {
      const held = contents.get(item.key);
      return held ? `${describe(item)} contains ${held.map(describe).join(', ')}` : [];
    }),
    ...items.filter(({ connector }) => connector).map(labelOf),
    ...(phrases.get('notes') ?? []).map((text) => `Notes: ${text.replace(/\.$/, '')}`),
  ];
  const names = [...new Set(outermost.map(({ key }) => nameOf(key)))];

  const publicId = publicIds(diagram, [...phrases.values()].flat().join(' '));
  const keyOf = (key: string): string => key.replace(/(?<= ).*/, publicId);
  return {
    ...drawing,
    title: names.length === 0 ? 'Diagram' : `Diagram of ${joinFirstNames(names, MAX_LISTED)}`,
    description: sentences.map((sentence) => `${sentence}.`).join(' '),
    items: items.map((item) => {
      const { key, parentKey, connector } = item;
      return {
        ...item,
        key: keyOf(key),
        label: labelOf(item),
        ...(parentKey !== undefined && { parentKey: keyOf(parentKey) }),
        ...(connector && {
          connector: { ...connector, fromKey: keyOf(connector.fromKey), toKey: keyOf(connector.toKey) },
        }),
      };
    }),
  };
}

/** Lines in the same type, one after the other, are one phrase that was wrapped. A dot sets the remarks of a title apart. */
function phrasesOf(texts: readonly Text[], isUnwrapped = false): string[] {
  const phrases: string[][] = [];
  texts.forEach(({ text, fontSize, fontWeight, fill }, at) => {
    const before = texts[at - 1];
    if (!isUnwrapped && before?.fontSize === fontSize && before.fontWeight === fontWeight && before.fill === fill) {
      phrases.at(-1)?.push(text.trim());
    } else phrases.push([text.trim()]);
  });
  return phrases
    .flatMap((lines) => lines.join(' ').split(' · '))
    .map((phrase) => phrase.replace(/^·\s/, '').trim())
    .filter((phrase) => phrase !== '');
}

function list(...words: readonly string[]): string {
  return words.filter((word) => word !== '').join(', ');
}

function withWords(text: string, words: readonly string[]): string {
  return list(...words) === '' ? text : `${text} (${list(...words)})`;
}
