import { withFields } from '#core/edits/edit.ts';
import { once } from '#core/lazy.ts';
import { TARGET_OS } from '#core/model/design.ts';
import type { ElementBase, ElementId, ElementType } from '#core/model/element.ts';
import { metadataOf } from '#core/model/field.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import type { SourceLine } from '#core/model/imported.ts';
import { printSize } from '#core/model/size.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { compareMistakes } from './compareMistakes.ts';
import { compareStatements } from './compareStatements.ts';
import { UNKNOWN, type Comparison, type Reader, type Side, type Statements } from './comparison.ts';
import { coverageOf, createSide, type Analyzed, type MatchedSide } from './createSide.ts';
import { idEvidence } from './idEvidence.ts';
import { isUnidentified } from './isUnidentified.ts';
import type { Candidate } from './matchElements.ts';
import { matchType } from './matchType.ts';

/** One way in which the second design differs from the first. */
export interface Difference {
  /** `added` is only in the second design, and `removed` only in the first. */
  readonly change: 'added' | 'removed' | 'changed';
  /** An element type, `design` or `mistake`. For `mistake`, the label is a rule id and the name is a message. */
  readonly type: string;
  readonly typeLabel: string;
  readonly name: string;
  /** The changed field. It and the next three properties are set only if `change` is `changed`. */
  readonly field?: string;
  readonly fieldLabel?: string;
  readonly first?: string;
  readonly second?: string;
  /** The configuration file line where the difference occurs. */
  readonly origin?: SourceLine;
}

/** One of the designs to compare. If it was imported from configuration files, only what those files specify is compared. */
export interface ComparedDesign {
  readonly analysis: Analyzed;
  readonly isConfig: boolean;
}

export const MISTAKE = 'mistake';

export interface DesignComparison {
  readonly differences: readonly Difference[];
  /** The element that a difference is about: that of the second design if it was added, and else that of the first. */
  readonly elementIds: ReadonlyMap<Difference, ElementId>;
  /** The ids of the first design's elements, by the id of their counterpart in the second. */
  readonly partners: ReadonlyMap<ElementId, ElementId>;
  readonly ambiguities: readonly Ambiguity[];
}

/** Elements of one type that could be matched in several ways. They count as removed and added. */
export interface Ambiguity {
  readonly typeLabel: string;
  readonly first: readonly ElementBase[];
  readonly second: readonly ElementBase[];
}

/** Lists the differences. Elements are matched by host name, device, address or resource name, and in an edited copy also by id. */
export function compareDesigns(
  first: ComparedDesign,
  second: ComparedDesign,
  known: readonly Comparison[],
): DesignComparison {
  const sides = [createSide(first.analysis, first.isConfig), createSide(second.analysis, second.isConfig)] as const;
  const files = sides.filter(({ isConfig }) => isConfig);
  const isPartial = files.length > 0;
  const others = [...first.analysis.index.catalog.values()].filter(
    (type) => !known.some((comparison) => comparison.type === type),
  );
  const comparisons = [...known, ...(isPartial ? [] : others.map((type) => byName(type, known)))];
  const ids = idEvidence(first.analysis.design, second.analysis.design);
  const matched = comparisons.map((comparison) => matchType(comparison, { sides, ids, isPartial }));
  const implied = new Set(
    sides.flatMap((side) =>
      comparisons.flatMap(({ type, implies }) =>
        side.index.all(type).flatMap((element) => implies?.(element, side).map((key) => key.join(' ')) ?? []),
      ),
    ),
  );
  const isReported = (
    comparison: Comparison,
    { element, keys }: Candidate,
    [side, other]: readonly [MatchedSide, MatchedSide],
  ): boolean => {
    if (!isPartial) return true;
    if (!comparison.isExpected || !keys.some(Boolean) || keys.some((key) => implied.has(`${element.type} ${key}`)))
      return false;
    if (files.includes(side) && comparison.isAssumed?.(element, side)) return false;
    return !files.includes(other) || comparison.isExpected(element, side, coverageOf(other, side));
  };
  const elementIds = new Map<Difference, ElementId>();
  const about = ({ id }: ElementBase, difference: Difference): Difference => {
    elementIds.set(difference, id);
    return difference;
  };
  const differences = [
    ...compareSettings(sides, isPartial),
    ...compareMistakes(first.analysis.design, second.analysis.design).map(({ change, ruleId, message, ...origin }) => ({
      change,
      type: MISTAKE,
      typeLabel: ruleId,
      name: message,
      origin,
    })),
    ...matched.flatMap(({ comparison, pairs, unmatched }) => [
      ...unmatched.flatMap((list, at) =>
        list
          .filter(({ element }) => !isUnidentified(element.id, at === 0 ? sides[0] : sides[1]))
          .filter((one) => isReported(comparison, one, at === 0 ? sides : [sides[1], sides[0]]))
          .map(({ element, keys }) =>
            about(element, {
              change: at === 0 ? 'removed' : 'added',
              ...describe(comparison.type, keys.find(Boolean) ?? element.name),
              ...originOf([element], ''),
            }),
          ),
      ),
      ...pairs.flatMap(([a, b]) =>
        [
          ...compareFields(comparison, [a, b], sides, files),
          ...statementDifferences(comparison, [a, b], sides, files),
        ].map((difference) => about(a, difference)),
      ),
    ]),
  ];
  const ambiguities = matched.flatMap(({ comparison, ties }) =>
    ties.map(([ours, theirs]) => ({ typeLabel: comparison.type.label, first: ours, second: theirs })),
  );
  return { differences, elementIds, partners: sides[1].partners, ambiguities };
}

/** The comparison of a type that configuration files do not describe. Its owners are those whose type is matched before it. */
function byName(type: ElementType, known: readonly Comparison[]): Comparison {
  const owners = type.references.flatMap(({ path: [field = ''], spec: { to } }) =>
    [...type.parents, type.namedAfter].includes(field) && known.some((one) => to.includes(one.type.type)) ? field : [],
  );
  const parentOf = (element: ElementBase): unknown =>
    type.parents.map((field) => fieldValue(element, field)).find(Boolean);
  return {
    type,
    owners,
    keys: (element, { index }) => {
      const parent = index.get(String(parentOf(element)));
      return [parent ? `${element.name} of ${parent.name}` : element.name];
    },
    facts: [],
  };
}

function describe({ type, label }: ElementType, name: string): Pick<Difference, 'type' | 'typeLabel' | 'name'> {
  return { type, typeLabel: label, name };
}

function originOf(elements: readonly ElementBase[], field: string): Pick<Difference, 'origin'> {
  const imported = elements.findLast((element) => element.imported)?.imported;
  const line = imported?.fields?.[field] ?? imported;
  return line ? { origin: { file: line.file, line: line.line, text: line.text } } : {};
}

function compareFields(
  comparison: Comparison,
  elements: readonly [ElementBase, ElementBase],
  sides: readonly [Side, Side],
  files: readonly Side[],
): readonly Difference[] {
  const { type, facts } = comparison;
  const isHeld = (formats: readonly string[]): boolean =>
    files.every(({ design }) => formats.some((format) => design.imported?.sources.includes(format)));
  const readers: readonly (readonly [string, true | Reader<ElementBase> | undefined])[] =
    files.length > 0
      ? [
          ...new Map([
            ...changedKeyFields(comparison, elements, sides).map((field) => [field, true] as const),
            ...facts.flatMap((group) => (isHeld(group.in) ? Object.entries(group.fields) : [])),
          ]),
        ]
      : ['name', ...Object.keys(type.fields)].map((field) => [field, true]);
  return readers.flatMap(([field, reader]) => {
    const schema = type.fields[field];
    const metadata = schema && metadataOf(schema);
    const [first = '', second = ''] = elements.map((element, at) => {
      const side = sides[at] ?? sides[0];
      if (unknownFields(element, side.design).includes(field)) return files.length > 0 ? UNKNOWN : 'unknown';
      const value = typeof reader === 'function' ? reader(element, side) : fieldValue(element, field);
      if (metadata?.unit === 'bytes' && typeof value === 'number') return printSize(value);
      return printValue(
        value,
        reader === true && type.references.some(({ path }) => path[0] === field) ? side : undefined,
      );
    });
    if (first === second || (first + second).includes(UNKNOWN)) return [];
    const place = describe(type, sides[0].nameOf(elements[0].id));
    return [
      {
        change: 'changed',
        ...place,
        field,
        fieldLabel: metadata?.label ?? 'Name',
        first,
        second,
        ...originOf(elements, field),
      },
    ];
  });
}

/** If only their id matches two elements, the fields that make their keys differ, such as the path of a mount. */
function changedKeyFields(
  comparison: Comparison,
  [a, b]: readonly [ElementBase, ElementBase],
  sides: readonly [Side, Side],
): readonly string[] {
  if (a.id !== b.id) return [];
  const [ours, theirs] = [comparison.keys(a, sides[0]), comparison.keys(b, sides[1])];
  if (ours.some((key) => theirs.includes(key))) return [];
  return Object.keys(comparison.type.fields).filter(
    (field) => comparison.keys(withFields(a, { [field]: fieldValue(b, field) }), sides[0])[0] !== ours[0],
  );
}

function statementDifferences(
  { type, statements, unstated }: Comparison,
  [a, b]: readonly [ElementBase, ElementBase],
  sides: readonly [MatchedSide, MatchedSide],
  files: readonly Side[],
): readonly Difference[] {
  if (!statements) return [];
  const listOf = (element: ElementBase, side: MatchedSide, other: Side): Statements | undefined =>
    statements(element, side)?.filter(({ elementId = '' }) => {
      const partner = other.index.get(side.partners.get(elementId));
      return !partner || partner.imported;
    });
  const lists = [listOf(a, sides[0], sides[1]), listOf(b, sides[1], sides[0])];
  // If the imported files have no statements of this type, the value is unknown rather than empty, so skip it.
  if (sides.some((side, at) => files.includes(side) && !lists[at])) return [];
  const defaults = [once(() => unstated?.(a, sides[0])), once(() => unstated?.(b, sides[1]))];
  return compareStatements(lists[0], lists[1], (name, at) => defaults[at]?.()?.(name)).map(
    ({ name, origin, ...values }) => ({
      change: 'changed',
      ...describe(type, sides[0].nameOf(a.id)),
      field: 'statements',
      fieldLabel: name,
      ...values,
      ...(origin && { origin }),
    }),
  );
}

/** Formats a field value as text. With `side`, ids are replaced by the names of their elements. */
function printValue(value: unknown, side: Side | undefined): string {
  if (value === undefined || value === '' || (Array.isArray(value) && value.length === 0)) return 'none';
  if (Array.isArray(value)) return value.map((entry) => printValue(entry, side)).join('; ');
  if (typeof value === 'object' && value !== null) {
    const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
    return entries.map(([name, entry]) => `${name} ${printValue(entry, side)}`).join(', ');
  }
  if (typeof value !== 'string') return JSON.stringify(value);
  return side?.index.get(value) ? side.nameOf(value) : value;
}

function compareSettings(
  [{ design: a }, { design: b }]: readonly [Side, Side],
  isPartial: boolean,
): readonly Difference[] {
  const isOsKnown = !a.imported?.targetOsUnknown && !b.imported?.targetOsUnknown;
  const settings = [
    ...(isOsKnown ? [['targetOs', 'Target OS', TARGET_OS[a.targetOs], TARGET_OS[b.targetOs]] as const] : []),
    ...(isPartial
      ? []
      : ([
          ['profile', 'Profile', a.profile, b.profile],
          ['separation', 'Failure domain level', a.separation, b.separation],
        ] as const)),
  ];
  return settings.flatMap(([field, fieldLabel, first, second]) =>
    first === second
      ? []
      : [{ change: 'changed', type: 'design', typeLabel: 'Design', name: a.title, field, fieldLabel, first, second }],
  );
}
