import { describe, expect, test } from 'vitest';
import type { Allowed } from '../../src/core/edits/verdict.ts';
import type { Design } from '../../src/core/model/design.ts';
import { metadataOf } from '../../src/core/model/field.ts';
import { printSize } from '../../src/core/model/size.ts';
import { engine } from '../../src/engine/engine.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { TRIAL_NAMES, trialDesign } from '../support/caseDesigns.ts';
import { isFull, sampleRuns } from '../support/full.ts';
import { GESTURE_SORTS, applied, offeredGestures } from '../support/offeredGestures.ts';

const ORIGINS = ['entered', 'imported'] as const;
type Origin = (typeof ORIGINS)[number];

function fieldsOf(type: string) {
  return Object.entries(engine.catalog.get(type)!.fields).flatMap(([field, schema]) => {
    const note = metadataOf(schema);
    return note ? [{ field, ...note }] : [];
  });
}

/** The design as if the user had typed or imported all of its values. */
function withOrigin(design: Design, origin: Origin): Design {
  const elements = Object.values(design.elements).map((marked) => {
    const { valueOrigins: _, ...element } = marked;
    const typed = fieldsOf(element.type).filter(({ field, example }) => example && field in element);
    const marks =
      origin === 'entered'
        ? { valueOrigins: Object.fromEntries(typed.map(({ field }) => [field, 'entered'])) }
        : { imported: { file: 'hosts', line: 1, text: '' } };
    return [element.id, { ...element, ...marks }];
  });
  return { ...design, elements: Object.fromEntries(elements) };
}

/** The texts and numbers in a value, also in its rows. */
function atomsOf(value: unknown): unknown[] {
  if (value === undefined || value === '') return [];
  return typeof value === 'object' ? Object.values(value!).flatMap(atomsOf) : [value];
}

/** Compares the stored elements. For each value that is gone, it gives the sets of words of which a message must have one. */
function lostValues(before: Design, after: Design, { subject }: Allowed): string[][][] {
  return Object.values(before.elements).flatMap((old) => {
    const now = after.elements[old.id];
    const fields = fieldsOf(old.type);
    if (!now) return fields.some(({ example }) => example) && !subject?.ids?.includes(old.id) ? [[[old.name]]] : [];
    return fields.flatMap(({ field, label, example, unit, options }) => {
      if (subject?.field === field && subject.ids?.includes(old.id)) return [];
      const [was, is] = [atomsOf(old[field]), atomsOf(now[field])];
      const isLink = (atom) => Object.hasOwn(before.elements, atom) || Object.hasOwn(after.elements, atom);
      // A link ends with its target, and a standby can swap places with the preferred server.
      const isExcused = (atom) =>
        isLink(atom) && (!after.elements[atom] || (Array.isArray(old[field]) && atomsOf(now).includes(atom)));
      const lost = was.filter((atom) => !is.includes(atom) && !isExcused(atom));
      if (lost.length === 0) return [];
      const gained = is.filter((atom) => !was.includes(atom));
      const show = (atom): string => {
        if (isLink(atom)) return (after.elements[atom] ?? before.elements[atom]).name;
        return unit === 'bytes' ? printSize(atom) : (options?.[atom] ?? String(atom));
      };
      if (example && typeof old[field] !== 'object') return [[[...lost, ...gained].map(show)]];
      // A setting is named by its label, or the gesture has asked for its new value.
      return [
        [
          [label, ...(typeof old[field] === 'string' ? lost.map(show) : [])],
          (gained.length > 0 ? gained : lost).map(show),
        ],
      ];
    });
  });
}

function expectNamedChanges(start: Design, origin: Origin, most: number): void {
  const design = withOrigin(start, origin);
  const gestures = GESTURE_SORTS.flatMap((sort) => offeredGestures(design, sort, most));
  let count = 0;
  const silent = gestures.flatMap((gesture) => {
    const after = applied(design, gesture);
    const { text, details } = engine.describeEdit(design, after, gesture);
    const message = [gesture.label, text, ...details].join('\n').toLowerCase();
    const lost = lostValues(design, after, gesture);
    count += lost.length;
    return lost
      .filter((ways) => !ways.some((words) => words.every((word) => message.includes(word.toLowerCase()))))
      .map((ways) => `${gesture.label}: ${ways[0].join(', ')}`);
  });
  expect(silent).toEqual([]);
  expect(count, 'the gestures do replace values').toBeGreaterThan(0);
}

/** The default run alternates between the origins. */
function casesOf<T>(items: readonly T[], nameOf: (item: T) => string) {
  return items.flatMap((item, at) =>
    ORIGINS.filter((_, nth) => isFull || nth === at % 2).map((origin) => ({ item, origin, name: nameOf(item) })),
  );
}

const TITLE = 'a gesture in $name names each $origin value that it replaces';

test.each(casesOf([...engine.templates, ...productionExamples], ({ id }) => id))(TITLE, ({ item, origin }) =>
  expectNamedChanges(engine.startFrom(item), origin, sampleRuns(600, 12)),
);

describe('the trial designs', () => {
  test.each(casesOf(TRIAL_NAMES, String))(TITLE, ({ item, origin }) =>
    expectNamedChanges(trialDesign(item), origin, sampleRuns(2_000, 30)),
  );
});
