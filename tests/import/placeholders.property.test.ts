import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import { putElements } from '../../src/core/edits/edit.ts';
import { candidateValues } from '../../src/core/model/candidateValues.ts';
import { TARGET_OS, type Design, type TargetOs } from '../../src/core/model/design.ts';
import type { DesignIndex } from '../../src/core/model/designIndex.ts';
import type { ElementBase } from '../../src/core/model/element.ts';
import { fieldShape } from '../../src/core/model/fieldShape.ts';
import { placeholderFields, withPlaceholders } from '../../src/core/model/unknownFields.ts';
import { engine } from '../../src/engine/engine.ts';
import { describeShared } from '../support/describeShared.ts';
import { sampleRuns } from '../support/full.ts';
import { elementsOf } from './findingsOf.ts';
import { corpusDesigns, partialClusters, SAMPLE_FOLDERS, sampleDesigns, type NamedDesign } from './importedDesigns.ts';
import { importFiles } from './runningCluster.ts';
import { generate } from '../support/generate.ts';

/** Texts and numbers that the engine does not try itself. */
const FREE_VALUES = {
  text: fc.oneof(
    fc.ipV4(),
    fc.domain(),
    fc.stringMatching(/^\/?[a-z]{3,9}(\/[a-z]{3,9})?$/),
    fc.string({ minLength: 3 }),
  ),
  number: fc.oneof(fc.nat(5), fc.nat(200), fc.nat(65_535)),
};

/** Values for one field. The candidates of a kind are consistent only if all its elements take the same `turn`. */
function valuesOf(element: ElementBase, field: string, index: DesignIndex, turn: number): fc.Arbitrary<object> {
  const own = engine.kinds.map((kind) => kind.placeholderCandidates?.(element, field, index)).find(Boolean);
  const schema = index.catalog.get(element.type)!.fields[field]!;
  const kind = fieldShape(schema)?.kind;
  // A cluster without any vote cannot run, so each node has at least one.
  if (field === 'votes')
    return fc.oneof(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 100 })).map((votes) => ({ votes }));
  if (own) return fc.constant(own[turn % own.length]!);
  const listed = fc.constantFrom(...candidateValues(element, field, index));
  const free = kind === 'text' || kind === 'number' ? FREE_VALUES[kind] : listed;
  return fc
    .tuple<unknown[]>(free, listed)
    .map((values) => ({ [field]: values.find((one) => schema.safeParse(one).success) }));
}

function withOtherPlaceholders(design: Design): fc.Arbitrary<Design> {
  const analysis = engine.analyze(design);
  const systems = design.imported?.targetOsUnknown ? (Object.keys(TARGET_OS) as TargetOs[]) : [design.targetOs];
  const changed = (element: ElementBase, turn: number): fc.Arbitrary<ElementBase> =>
    fc
      .tuple(
        ...placeholderFields(element).map((field) =>
          valuesOf(element, field, analysis.groupOf(element.id).index, turn),
        ),
      )
      .map((patches) => withPlaceholders(element, Object.assign({}, ...patches)));
  const incomplete = analysis.index.elements.filter((element) => placeholderFields(element).length > 0);
  return fc
    .nat(100)
    .chain((turn) => fc.tuple(fc.constantFrom(...systems), ...incomplete.map((element) => changed(element, turn))))
    .map(([targetOs, ...elements]) => putElements({ ...design, targetOs }, elements));
}

const MARK = ' (assumed)';

/** What the simulation states at rest and after the loss of the first server. */
function statementsOf(design: Design): readonly string[] {
  const lost = elementsOf(design, 'server')
    .slice(0, 1)
    .map(({ id }) => id as string);
  return [[], lost].flatMap((fail) => {
    const { report, placements, fenced, assumed } = simulateDesign(design, { fail });
    const mark = (id: string): string => (assumed.includes(id) ? MARK : '');
    return [
      ...report
        .split('\nUnknown values\n')[0]!
        .split('\n')
        .filter((line) => line.startsWith('- ')),
      ...placements.map(
        ({ elementId, serverIds }) => `${elementId} on ${serverIds.toSorted().join()}${mark(elementId)}`,
      ),
      ...fenced.map((id) => `${id} is fenced${mark(id)}`),
    ].map((line) => `Without [${fail.join()}]: ${line}`);
  });
}

function findingsIn(design: Design): readonly string[] {
  return engine.analyze(design).findings.map((one) => `${one.ruleId}: ${one.message}`);
}

/** The findings that appear or disappear with other placeholders, and the unmarked statements that no longer hold. */
function changedFacts(designs: readonly NamedDesign[], runs: number): readonly string[] {
  return designs.flatMap(([name, design]) => {
    const findings = findingsIn(design);
    const facts = [...findings, ...statementsOf(design).filter((one) => !one.endsWith(MARK))];
    return generate(withOtherPlaceholders(design), runs).flatMap((other) => {
      const after = new Set([...findingsIn(other), ...statementsOf(other).map((one) => one.replace(MARK, ''))]);
      return [
        ...facts.flatMap((fact) => (after.has(fact) ? [] : `${name} loses ${fact}`)),
        ...findingsIn(other).flatMap((finding) => (findings.includes(finding) ? [] : `${name} gains ${finding}`)),
      ];
    });
  });
}

// With two nodes, two_node makes the votes irrelevant.
test.for([3, 4, 5, 8])('a lost node of %i may have had both the majority and the service', (count) => {
  const nodes = Array.from({ length: count }, (_, at) => `node${at + 1}`);
  const { design } = importFiles({
    'crm.txt': `${nodes.map((name) => `node ${name}`).join('\n')}
primitive fence stonith:fence_xvm params pcmk_host_list="${nodes.join(' ')}"
primitive dummy ocf:pacemaker:Dummy`,
  });
  for (const node of nodes)
    expect(simulateDesign(design, { fail: [node] }).report).toContain(`- ${node} (failed) is empty.${MARK}`);
});

const RUNS = sampleRuns(2);
const SLOW = 1_200_000;

test(
  'other placeholders change no finding or unmarked statement of a cluster with files missing',
  () => {
    expect(changedFacts(partialClusters(), RUNS)).toEqual([]);
  },
  SLOW,
);

describeShared(
  'other placeholders change no finding or unmarked statement',
  ['corpora/INDEX.tsv', ...SAMPLE_FOLDERS],
  () => {
    test(
      'in the corpus',
      () => {
        expect(changedFacts(corpusDesigns(), RUNS)).toEqual([]);
      },
      SLOW,
    );

    test(
      'in the samples',
      async () => {
        expect(changedFacts(await sampleDesigns(), RUNS)).toEqual([]);
      },
      SLOW,
    );
  },
);
