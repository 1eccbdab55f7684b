// Every edit of one element that the schema allows, for the templates and for their imported files.
import * as fc from 'fast-check';
import { patchElement, removeElements } from '../../src/core/edits/edit.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { fieldShape } from '../../src/core/model/fieldShape.ts';
import { engine } from '../../src/engine/engine.ts';
import { importConfig } from '../../src/engine/importConfig.ts';
import { planChange } from '../../src/plan/planChange.ts';
import { NOT_VERIFIED } from '../../src/plan/verify/verifyPlan.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { FORMAT_SAMPLES } from '../import/formatSamples.ts';
import { importedCluster } from '../import/runningCluster.ts';
import { deployedFiles, importDeployed } from '../integration/plan/deployedFiles.ts';
import { designOf } from '../support/designOf.ts';
import { generate } from '../support/generate.ts';

const TEMPLATES = [...engine.templates, ...productionExamples].map(({ id }) => id);

const hasCluster = (id) => elementsOf(designOf(id), 'cluster').some(({ manager }) => manager !== 'drbd-reactor');

/** The current sides of the sweep, by name. */
export const SWEPT_DESIGNS = {
  ...Object.fromEntries(TEMPLATES.map((id) => [id, () => designOf(id)])),
  ...Object.fromEntries(
    TEMPLATES.filter(hasCluster).map((id) => {
      const design = () => engine.setTargetOs('debian-12')(designOf(id), () => 'unused');
      return [`collected ${id}`, () => importDeployed(deployedFiles(design()), design(), true)];
    }),
  ),
  'collected cluster made by hand': () => importedCluster(),
  'collected GlusterFS volume': () =>
    importConfig([{ name: 'info.txt', text: FORMAT_SAMPLES['gluster-text'] }], { newId: sequentialIds() }).value.design,
};

function otherText(text = '') {
  const [, start, last, rest] = /^(\d+\.\d+\.\d+\.)(\d+)(.*)$/.exec(text) ?? [];
  return start === undefined ? `${text}2` : `${start}${(Number(last) + 100) % 250}${rest}`;
}

/** Other values for a field. The schema decides which of them are valid. */
function valuesFor(schema, old, index) {
  const shape = fieldShape(schema);
  const candidates = ({ to }) =>
    index.elements
      .filter(({ type }) =>
        to === 'storage' ? /^(?:disk|lun|drbd-volume|filesystem|export|gluster-volume)$/.test(type) : to.includes(type),
      )
      .flatMap(({ id }) => ([old].flat().includes(id) ? [] : id));
  const list = Array.isArray(old) ? old : [];
  const shorter = list.map((_, at) => list.toSpliced(at, 1));
  switch (shape?.kind) {
    case 'text':
      return [otherText(old)];
    case 'number':
      return old === undefined ? [7] : [old + 1, old - 1];
    case 'switch':
      return [!old];
    case 'choice':
      return shape.options;
    case 'reference':
      return candidates(shape.spec).slice(0, 3);
    case 'reference list':
      return [
        ...shorter,
        ...(list.length > 1 ? [list.toReversed()] : []),
        ...candidates(shape.spec)
          .slice(0, 2)
          .map((id) => [...list, id]),
      ];
    case 'text list':
      return [...shorter, [...list, otherText(list[0] ?? 'x')]];
    case 'rows':
      return [
        ...shorter,
        ...list.flatMap((row, at) =>
          Object.entries(shape.columns).flatMap(([name, column]) =>
            valuesFor(column, row[name], index).map((value) => list.with(at, { ...row, [name]: value })),
          ),
        ),
      ];
    default:
      return [];
  }
}

/** The edits of a design: remove, rename and duplicate each element, and change each of its fields. */
export function editsOf(design) {
  const { index } = engine.analyze(design);
  return index.elements.flatMap((element) => {
    const { id, name, type } = element;
    const isFirstOfType = index.elements.find((one) => one.type === type) === element;
    const { edit: duplicate } = engine.duplicateVerdict(design, [id], 'beside');
    const changes = Object.entries(index.catalog.get(type).fields).flatMap(([field, schema]) =>
      [...valuesFor(schema, element[field], index), undefined]
        .filter((value) => value !== element[field] && schema.safeParse(value).success)
        .filter((value) => value !== undefined || schema.safeParse(value).data === undefined)
        // One element of each type gets every value of a field, and the others get one, unless the field is a list.
        .filter((_, at) => at === 0 || isFirstOfType || Array.isArray(element[field]))
        .map((value) => ({
          what: `${id}: ${field} = ${JSON.stringify(value)}`,
          make: () => patchElement(design, id, { [field]: value }),
        })),
    );
    return [
      { what: `${id} removed`, make: () => removeElements(index.catalog, design, [id]) },
      { what: `${id} renamed`, make: () => patchElement(design, id, { name: `${name} new` }) },
      ...(duplicate
        ? [{ what: `${id} duplicated`, make: () => duplicate(design, sequentialIds(design.elements)) }]
        : []),
      ...changes,
    ];
  });
}

/** True if `QUORATE_SWEEP=all` asks for every edit. */
export const isWholeSweep = process.env['QUORATE_SWEEP'] === 'all';

/** A seeded sample of the edits whose description matches. The full test run takes ten times as many. */
export function sampledEdits(design, count, pattern = /./) {
  const edits = editsOf(design);
  if (isWholeSweep) return edits;
  const matching = edits.filter(({ what }) => pattern.test(what));
  return matching.length === 0 ? [] : generate(fc.noBias(fc.constantFrom(...matching)), count);
}

/** A seeded sample of two edits in a row. */
export function sampledPairs(design, count) {
  const pick = (edits, number) => edits[number % edits.length];
  const edits = editsOf(design);
  return generate(fc.noBias(fc.tuple(fc.nat(), fc.nat())), count).map(([a, b]) => {
    const first = pick(edits, a);
    const second = pick(editsOf(first.make()), b);
    return { what: `${first.what}, then ${second.what}`, make: second.make };
  });
}

/** What becomes of an edit: `invalid`, `unverified`, `refused`, `unchanged`, `manual` or `automated`. */
export function outcomeOf(design, target) {
  const { value: plan, error } = planChange({ design, isConfig: design.imported !== undefined }, target);
  if (error) {
    const message = error.problems.map(({ place, message: text }) => `${place}: ${text}`).join('\n');
    const isFault = message.includes(NOT_VERIFIED) || message.includes('wait for each other');
    return { outcome: error.reason === 'design-has-errors' ? 'invalid' : isFault ? 'unverified' : 'refused', message };
  }
  // This step lists changes on which nothing on the hosts depends, such as the RAID level of a disk.
  const steps = plan.steps.filter(({ title }) => title !== 'Make the changes to hardware and other systems');
  const isManual = steps.some(({ impact }) => impact === 'manual');
  return { outcome: steps.length === 0 ? 'unchanged' : isManual ? 'manual' : 'automated', plan };
}
