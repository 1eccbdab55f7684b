import { WITH_STANDBY } from '../sites/designs.ts';
import { describe, expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import { engine } from '../../src/engine/engine.ts';
import { designOf } from '../support/designOf.ts';
import { everyNth, sample } from '../support/full.ts';
import { variants } from '../variants/index.ts';
import { HOSTILE } from './hostileTexts.ts';
import { readBack } from './readBack.ts';
import { textFieldsOf, textsOf } from './textFields.ts';

/** A design in which every service, tier and box has a labeled dependency. */
const labeled = {
  id: 'labeled dependencies',
  design: () => {
    const design = designOf('kolab-tiers');
    const labels = { callsIds: ['service-database'], callLabels: [{ targetId: 'service-database', label: 'SQL' }] };
    const dependents = Object.values(design.elements).filter(({ type }) => ['service', 'tier', 'box'].includes(type));
    return dependents.reduce((current, { id }) => patchElement(current, id, labels), design);
  },
};

/** Each text field of every type of element, in the first variant that has such an element. */
const fields = [
  ...new Map(
    [...variants, labeled, { id: 'standby', design: WITH_STANDBY }]
      .toReversed()
      .flatMap((variant) => {
        const design = variant.design();
        return textFieldsOf(design).map((field) => ({ variant: variant.id, design, field }));
      })
      .map((entry) => [entry.field.id, entry] as const),
  ).values(),
].sort((a, b) => (a.field.id < b.field.id ? -1 : 1));

describe('S-29: a hostile text is refused by a finding, or written as one word', () => {
  test('in all fields of all types of elements', () => {
    const ids = fields.map(({ field }) => field.id);
    const wanted = [...engine.catalog.values()].flatMap(({ type, fields: schemas }) => [
      `${type}.name`,
      ...Object.entries(schemas).flatMap(([name, schema]) => textsOf(`${type}.${name}`, schema)),
    ]);
    expect(wanted.filter((id) => !ids.includes(id))).toEqual([]);
  });

  test.each(
    sample(fields, ({ field }, at) => !/^[^.]+\.name$/.test(field.id) || at % 6 === 0).map(
      (entry) => [entry.field.id, entry.variant, entry] as const,
    ),
  )('%s of %s', (_id, _variant, entry) => {
    const { design, field } = entry;
    // A name has no grammar that its beginning could satisfy.
    const isName = /\.(name|title)$/.test(field.id);
    const texts = sample(Object.entries(HOSTILE), everyNth(17, fields.indexOf(entry)));
    const starts = isName || field.text === '' ? [''] : ['', field.text];
    // A text is less often refused behind a valid value, so the sample puts it there.
    const faults = sample(starts, (start) => start === starts.at(-1)).flatMap((start) =>
      texts.flatMap(([what, text]) => readBack(design, field, start, text).faults.map((fault) => `${what}: ${fault}`)),
    );
    expect(faults).toEqual([]);
  });
});
