import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { listNotes } from '#core/model/listNotes.ts';
import { displayName, formatName, joinFirstNames, MAX_LISTED } from '#core/rules/formatNames.ts';
import { list, paragraph, type Block, type Passage } from '#formats/document.ts';
import { Mount } from '#kinds/common/index.ts';
import type { Explanation, Names } from '#kinds/contract/kindExplainer.ts';
import { explainers } from '#kinds/explainers.ts';
import type { Facts } from './facts.ts';

const TOPICS: Readonly<Record<Explanation['topic'], string>> = {
  services: 'What runs where',
  data: 'Where the data is, and who may write',
  arbitration: 'How quorum and fencing decide',
};

const TERMS =
  'Servers that lose contact must not both continue, or their data would diverge (split brain). Quorum is a vote on which side may continue. Fencing stops a lost server before another takes over.';

/** From this many paragraphs that differ only in their names, the first stands for all. */
const MIN_MERGED = 4;

/** What the kinds say about a design, storage first. */
function explanationsOf({ healthy }: Facts, names: Names = namesIn(healthy.index)): readonly Explanation[] {
  const [common, ...others] = explainers;
  return [...others, ...(common ? [common] : [])].flatMap((explain) => explain(healthy.view, names));
}

/** What holds the data: "a SAN array". */
export function storageOf(facts: Facts): string[] {
  return [...new Set(explanationsOf(facts).flatMap(({ storage }) => storage ?? []))];
}

function namesIn(index: Facts['healthy']['index']): Names {
  return (...ids) =>
    joinFirstNames(
      [...new Set(ids.flat().map((id) => index.find(Mount, id)?.path ?? formatName(index, id)))],
      MAX_LISTED,
    );
}

/** The paragraphs on how a design works, each with the notes of its elements, and then the other notes. */
export function explainDesign(facts: Facts): readonly Block[] {
  const { index } = facts.healthy;
  const textOf = ({ sentences }: Explanation): string => sentences.filter(Boolean).join(' ');
  const shapes = explanationsOf(facts, () => '').map((one) => `${one.topic} ${textOf(one).replace(/[\d.:]{7,}/g, '')}`);
  const all = explanationsOf(facts).flatMap((one, at) => (textOf(one) === '' ? [] : { ...one, shape: shapes[at] }));
  const owners = new Map(
    all.toReversed().flatMap((one) => [one.element, ...(one.others ?? [])].map(({ id }) => [id, one] as const)),
  );
  const ownerOf = (id: ElementId): Explanation | undefined =>
    ancestorsOf(index, id).flatMap((one) => owners.get(one.id) ?? [])[0];
  const notes = groupBy(listNotes(index), ({ elementId }) => ownerOf(elementId));
  const leadOf = ({ element, others = [] }: Explanation): string =>
    joinFirstNames(
      [
        ...new Set(
          [element, ...others.filter(({ type }) => type === element.type)].map((one) => displayName(one, index)),
        ),
      ],
      MAX_LISTED,
    );
  // A cluster and its storage often share a name.
  const typeOf = ({ topic, element: { type, name } }: Explanation): string => {
    const label = index.catalog.get(type)?.label ?? '';
    const isClear =
      topic === 'services' ||
      type === 'mount' ||
      label
        .toLowerCase()
        .split(' ')
        .some((word) => name.toLowerCase().split(' ').includes(word));
    return isClear ? '' : `${label} `;
  };
  const passageOf = (one: Explanation): Passage => {
    const own = (notes.get(one) ?? []).map(({ elementId, subject, text }) =>
      elementId === one.element.id && leadOf(one) === one.element.name
        ? `Note: ${text}`
        : `Note on ${subject}: ${text}`,
    );
    return { lead: `${typeOf(one)}${leadOf(one)}:`, text: [textOf(one), ...own].join('\n') };
  };
  const blocks = Object.entries(TOPICS).flatMap(([topic, text]): Block[] => {
    const own = all.filter((one) => one.topic === topic);
    const passages = [...groupBy(own, (one) => (notes.has(one) ? one : one.shape)).values()].flatMap((alike) => {
      if (alike.length < MIN_MERGED) return alike.map(passageOf);
      const [first, ...rest] = alike;
      const others = [...new Set(rest.map(leadOf))].filter((lead) => lead !== leadOf(first));
      const which = others.length === 0 ? 'of that name' : `(${joinFirstNames(others, MAX_LISTED)})`;
      const { lead, text: said } = passageOf(first);
      return {
        lead,
        text: `${said} ${rest.length} more ${which} work in the same way, each on its own servers or storage.`,
      };
    });
    if (passages.length === 0) return [];
    return [
      { type: 'heading', text },
      ...(topic === 'arbitration' ? [paragraph(TERMS)] : []),
      ...passages.map((one) => ({ type: 'paragraph' as const, ...one })),
    ];
  });
  const loose = list((notes.get(undefined) ?? []).map(({ subject, text }) => ({ lead: `${subject}:`, text })));
  return [...blocks, ...(loose.length > 0 ? [{ type: 'heading', text: 'Notes' } as const, ...loose] : [])];
}
