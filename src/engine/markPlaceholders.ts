import { withElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import { indexDesign, type DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { fieldShape } from '#core/model/fieldShape.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { referencesIn } from '#core/model/reference.ts';
import { isAssumed, unknownFields, withPlaceholders } from '#core/model/unknownFields.ts';
import type { DiagramPart } from '#diagram/model/diagram.ts';

/** What a design says about its placeholders. */
export type ImportRecord = Pick<Design, 'imported' | 'waivers'>;

const WORD = 'assumed';
const PLACE = `(server ${WORD})`;

/** The fields of a part, and of its `docs`, that name it, and those that say more. */
const NAMES = ['name', 'title', 'label'];
const DETAILS = ['subtitles', 'details', 'detail', 'description'];

/**
 * Describes the elements of an index, and marks what an import has only assumed. To find the texts and lines that show a placeholder, it describes
 * them again with other values. `design` has the waivers that accept placeholders.
 */
export function markPlaceholders(
  describe: (index: DesignIndex) => readonly DiagramPart[],
  index: DesignIndex,
  design: ImportRecord,
): readonly DiagramPart[] {
  const parts = describe(index);
  const incomplete = design.imported ? index.elements.filter((one) => unknownFields(one, design).length > 0) : [];
  if (incomplete.length === 0) return parts;
  const varied = incomplete.map((element) => withOtherValues(element, unknownFields(element, design), index));
  const twins = groupBy(describe(indexDesign(withElements(index.design, varied), index.catalog)), keyOf);
  const assumedIds = new Set<ElementId | undefined>(
    incomplete.flatMap((one) => (isAssumed(one, design) ? one.id : [])),
  );
  const placedIds = new Set(
    incomplete.flatMap((one) => (unknownFields(one, design).includes('serverId') ? one.id : [])),
  );
  // The role of a replica is shown on its server and its disks.
  const roleIds = new Set(
    incomplete
      .filter((one) => unknownFields(one, design).includes('role'))
      .flatMap((one) => referencesIn(one, index.catalog.get(one.type)?.references ?? []))
      .map(({ targetId }) => targetId),
  );
  return parts.map((part): DiagramPart => {
    if (part.part === 'stand-in') return part;
    const hasAssumedRole = roleIds.has(part.elementId);
    if (part.part === 'mark')
      return hasAssumedRole && part.roleTitle
        ? { ...part, roleTitle: marked(part.roleTitle), roleName: marked(part.roleName ?? '') }
        : part;
    const own = twins.get(keyOf(part));
    const isMadeUp = !own || assumedIds.has(part.part === 'annotation' ? part.alsoId : part.elementId);
    if (isMadeUp && (part.part === 'link' || part.part === 'arrow')) {
      // A box that is marked says it for its lines.
      const label = [part.from, part.to].some((id) => assumedIds.has(id)) ? '' : WORD;
      return part.part === 'arrow'
        ? { ...part, label }
        : { ...part, label: label ? [label] : [], docs: part.docs !== false && { ...part.docs, label } };
    }
    if (isMadeUp && part.part !== 'annotation')
      return mapTexts(
        mapTexts(part, DETAILS, () => ''),
        NAMES,
        marked,
      );
    const certain = new Set<string>();
    for (const twin of isMadeUp ? [] : own) mapTexts(twin, [...NAMES, ...DETAILS], (text) => (certain.add(text), text));
    const next = mapTexts(part, [...NAMES, ...DETAILS], (text) => (certain.has(text) ? text : marked(text)));
    if (next.part === 'row' && !next.isStandby && next.docs !== false && placedIds.has(next.elementId)) {
      const description = [...(next.docs?.description ?? []), PLACE];
      return { ...next, details: [...next.details, PLACE], docs: { ...next.docs, description } };
    }
    return hasAssumedRole && next.part === 'annotation' && next.state
      ? { ...next, state: { ...next.state, word: marked(next.state.word) } }
      : next;
  });
}

function marked(text: string): string {
  return text && `${text} (${WORD})`;
}

function keyOf(part: DiagramPart): string {
  const ends = 'from' in part ? [part.from, part.to].toSorted() : [];
  return [part.part, ...(ends.length > 0 ? ends : [part.elementId]), 'cardId' in part && part.cardId].join('\n');
}

/** Changes the texts in some fields of a part and of its `docs`. A list loses its empty texts. */
function mapTexts<T extends object>(part: T, fields: readonly string[], change: (text: string) => string): T {
  const entries = Object.entries(part).map(([field, value]: [string, unknown]) => {
    if (field === 'docs' && value) return [field, mapTexts(value, fields, change)];
    if (!fields.includes(field)) return [field, value];
    if (Array.isArray(value)) return [field, (value as string[]).map((text) => change(text)).filter(Boolean)];
    return [field, typeof value === 'string' ? change(value) : value];
  });
  return Object.fromEntries(entries) as T;
}

/** Gives each unknown choice another option, and empties the unknown texts and lists of elements. */
function withOtherValues(element: ElementBase, fields: readonly string[], { catalog }: DesignIndex): ElementBase {
  const values = fields.flatMap((field): [string, unknown][] => {
    const schema = catalog.get(element.type)?.fields[field];
    const shape = schema && fieldShape(schema);
    if (shape?.kind === 'choice') return [[field, shape.options.find((one) => one !== fieldValue(element, field))]];
    return shape?.kind === 'text' ? [[field, '']] : shape?.kind === 'reference list' ? [[field, []]] : [];
  });
  return withPlaceholders(element, Object.fromEntries(values));
}
