import fc from 'fast-check';
import { expect, test } from 'vitest';
import { textOf } from '../../src/bundle/files/configFragment.ts';
import { patchElement, removeElements } from '../../src/core/edits/edit.ts';
import { fieldShape } from '../../src/core/model/fieldShape.ts';
import { engine } from '../../src/engine/engine.ts';
import { generateSide } from '../../src/plan/changeContext.ts';
import { planChange } from '../../src/plan/planChange.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { designOf } from '../support/designOf.ts';
import { isFull } from '../support/full.ts';

const DESTRUCTIVE = /mkfs|wipefs|create-md|lvreduce|lvremove|primary --force|remove-brick|volume delete/;

/** The designs that differ from this one in one field, or lack one element. */
function variantsOf(design) {
  const { catalog, elements } = engine.analyze(design).index;
  return elements.flatMap((element) => [
    { what: `${element.id} removed`, make: () => removeElements(catalog, design, [element.id]) },
    ...Object.entries(catalog.get(element.type).fields).flatMap(([field, schema]) => {
      const old = element[field];
      const values = typeof old === 'number' ? [old + 1, old - 1] : typeof old === 'string' ? [`${old}2`] : [7];
      return [...values, ...(fieldShape(schema).options ?? [])]
        .filter((value) => value !== old && fieldShape(schema).kind !== 'reference' && schema.safeParse(value).success)
        .map((value) => ({
          what: `${element.id} ${field}=${value}`,
          make: () => patchElement(design, element.id, { [field]: value }),
        }));
    }),
  ]);
}

const hostFilesOf = (design) =>
  [...generateSide(design).files.values()]
    .filter(({ path }) => /^hosts\/[^/]+\/etc\/|cib\.xml$/.test(path))
    .map(({ path, lines }) => path + textOf(lines.filter(({ text }) => !/^\s*(?:#|<!--)/.test(text))))
    .join('');

test.each([...engine.templates, ...productionExamples].map(({ id }) => id))(
  'a change to %s that alters a generated file has a step, and none destroys data',
  (id) => {
    const design = designOf(id);
    const variants = variantsOf(design);
    const faults = fc.sample(fc.constantFrom(...variants), isFull ? 60 : 6).flatMap(({ what, make }) => {
      const target = make();
      const plan = planChange({ design, isConfig: false }, target);
      if (!plan.ok) return [];
      const { steps } = plan.value;
      if (steps.some(({ commands }) => DESTRUCTIVE.test(commands.join('\n')))) return `${what}: destroys data`;
      return steps.length === 0 && hostFilesOf(design) !== hostFilesOf(target) ? `${what}: no step` : [];
    });
    expect(faults).toEqual([]);
  },
);
