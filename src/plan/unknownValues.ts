import { ConfigProblem } from '#bundle/files/configProblem.ts';
import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import { isUnclaimed } from '#core/claims/allocate.ts';
import { putElements, withFields } from '#core/edits/edit.ts';
import { memoize } from '#core/lazy.ts';
import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { hasPlaceholder, placeholderFields, placeholderText, unknownFields } from '#core/model/unknownFields.ts';
import { describeUnknown } from '#core/rules/describeUnknown.ts';
import { IP_ADDRESSES, Mount } from '#kinds/common/index.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';

// A value that an import lacks blocks a plan only if a step would write it to a host.

const hex = (number: number, digits: number): string => number.toString(16).padStart(digits, '0');

/** An address from the range for benchmarks (RFC 2544). */
const addressOf = (number: number): string => `198.${18 + (number >> 16)}.${(number >> 8) % 256}.${number % 256}`;

/** Values that the generators accept, by field. */
const STAND_INS: Readonly<Record<string, (number: number) => string>> = {
  ip: addressOf,
  device: (number) => `/dev/unknown${number}`,
  hostName: (number) => `unknown${number}.host.invalid`,
  clusterName: (number) => `unknown${number}`,
  targetName: (number) => `iqn.2000-01.invalid.unknown:${number}`,
  wwn: (number) => `iqn.2000-01.invalid.unknown:${number}`,
  port: addressOf,
  wwid: (number) => `3${hex(number, 32)}`,
};

function standInFields(element: ElementBase | undefined): readonly string[] {
  // An import cannot leave the path of a brick empty.
  if (element?.type === 'brick') return hasPlaceholder(element, 'path') ? ['path'] : [];
  return element?.imported?.standIns?.filter((field) => hasPlaceholder(element, field)) ?? [];
}

const standInValues = memoize(
  ({ elements }: DesignIndex) =>
    new Set(elements.flatMap((element) => standInFields(element).map((field) => fieldValue(element, field)))),
);

/** True if either side has this value in place of an unknown one. */
export function isStandIn(value: string, { before, after }: Pick<ChangeContext, 'before' | 'after'>): boolean {
  return [before, after].some(({ index }) => standInValues(index).has(value));
}

/** Returns a function that fills the unknown fields that are empty. They stay unknown, and get the same value in all of the designs. */
export function createStandIns(indexes: readonly DesignIndex[]): (design: Design, types?: RegExp) => Design {
  const numbers = new Map<string, number>();
  let last = 0;
  const nextNumber = (): number => {
    do last += 1;
    while (!indexes.every((index) => isUnclaimed(index, { namespace: IP_ADDRESSES }, addressOf(last))));
    return last;
  };
  const fill = (element: ElementBase): readonly ElementBase[] => {
    const values = placeholderFields(element).flatMap((field) => {
      const standIn =
        fieldValue(element, field) === '' && Object.hasOwn(STAND_INS, field) ? STAND_INS[field] : undefined;
      if (standIn && !numbers.has(element.id)) numbers.set(element.id, nextNumber());
      return standIn ? [[field, standIn(numbers.get(element.id) ?? 0)] as const] : [];
    });
    const unknown = {
      ...element.imported?.unknown,
      ...Object.fromEntries(values.map(([field, value]) => [field, placeholderText(value)])),
    };
    return values.length > 0
      ? [
          withFields(element, {
            ...Object.fromEntries(values),
            imported: { ...element.imported, unknown, standIns: values.map(([field]) => field) },
          }),
        ]
      : [];
  };
  return (design, types = /./) =>
    putElements(
      design,
      Object.values(design.elements)
        .filter(({ type }) => types.test(type))
        .flatMap(fill),
    );
}

/**
 * Keeps the placeholder for an unknown address, device or path from reaching a host.
 * @throws ConfigProblem if one of the texts contains such a placeholder.
 */
export function requireKnownValues(texts: readonly string[], index: DesignIndex): void {
  const words = new Set(
    texts.flatMap((text) => text.split(/[^\w./:-]+/).flatMap((word) => [word, word.replace(/:\d+$/, '')])),
  );
  // The placeholder for a data directory is the path of its mount, which steps may use.
  for (const mount of index.all(Mount)) if (!placeholderFields(mount).includes('path')) words.delete(mount.path);
  const missing = index.elements.flatMap((element) => {
    const fields = placeholderFields(element).filter((name) => {
      const value = fieldValue(element, name);
      // Accepting a placeholder does not accept a stand-in, which the user has never seen.
      if (!standInFields(element).includes(name) && !unknownFields(element, index.design).includes(name)) return false;
      return typeof value === 'string' && /[/:]|\..*\.|^\w{33}$/.test(value) && words.has(value);
    });
    return fields.length > 0 ? { element, fields } : [];
  });
  const [first] = missing;
  if (!first) return;
  const list = missing.map(({ element, fields }) => describeUnknown(element, fields, index)).join('; ');
  const [values, them] = missing.length > 1 ? ['values', 'them'] : ['a value', 'it'];
  const message = `The plan requires ${values} that the imported files do not specify: ${list}. Enter ${them} in the target.`;
  throw new ConfigProblem(message, first.element.id, first.fields[0] ?? '');
}

/** The hostnames that are not stand-ins. A later side takes precedence. */
export function knownHostNames(sides: readonly ChangeSide[]): ReadonlyMap<ElementId, string> {
  return new Map(
    sides.flatMap(({ hostNames, index }) =>
      [...hostNames].filter(([id]) => !standInFields(index.get(id)).includes('hostName')),
    ),
  );
}

/** Returns a function that names the unknown fields in a text, in place of their stand-ins. */
export function createStandInNamer(indexes: readonly DesignIndex[]): (text: string) => string {
  const names = new Map(indexes.flatMap((index) => index.elements.flatMap((element) => standInsOf(element, index))));
  if (names.size === 0) return (text) => text;
  const values = [...names.keys()].toSorted((a, b) => b.length - a.length);
  const pattern = new RegExp(`(?<![\\w.])(?:${values.map((one) => one.replace(/\W/g, '\\$&')).join('|')})(?!\\w)`, 'g');
  return (text) => text.replace(pattern, (value) => `<${names.get(value) ?? ''}>`);
}

/** A step without stand-ins. The check of a manual step is dropped if it has one. */
export function withNamedStandIns(step: ChangeStep, named: (text: string) => string): ChangeStep {
  const { check = '', ...unchecked } = step;
  const { title, explanation = '', diff = '', manualCommands } = step;
  const tested =
    step.impact === 'manual' && named(check) !== check ? { ...unchecked, outcome: 'unknown' as const } : step;
  if ([title, explanation, diff, ...(manualCommands ?? [])].every((text) => named(text) === text)) return tested;
  const note = 'The imported files do not specify the values in angle brackets.';
  return {
    ...tested,
    title: named(title),
    explanation: `${named(explanation)} ${note}`.trim(),
    ...(diff && { diff: named(diff) }),
    ...(manualCommands && { manualCommands: manualCommands.map(named) }),
  };
}

function standInsOf(element: ElementBase, index: DesignIndex): readonly (readonly [value: string, name: string])[] {
  return standInFields(element).flatMap((field) => {
    const value = String(fieldValue(element, field));
    const name = describeUnknown(element, [field], index).replace(/[“”]/g, '');
    // A mount point can be derived from the directory above an unknown path.
    const parent = value.replace(/\/[^/]*$/, '');
    const forms = [[parent, `directory above ${name}`] as const, [value, name] as const];
    return field === 'path' ? forms : forms.slice(1);
  });
}
