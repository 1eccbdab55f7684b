import type { ConfigFile } from '#bundle/files/configFragment.ts';
import { printBundle, type Bundle, type BundleOptions, type BundleRefusal } from '#bundle/printBundle.ts';
import type { OnDrill } from '#bundle/runbook/runbookContext.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { listNotes } from '#core/model/listNotes.ts';
import { incompleteElements, UNKNOWN_VALUE_RULE, unknownFields } from '#core/model/unknownFields.ts';
import { fail, type Result } from '#core/result.ts';
import { describeUnknown } from '#core/rules/describeUnknown.ts';
import { Tier, describeAssumedFailovers } from '#kinds/common/index.ts';
import type { KindGenerator } from '#kinds/contract/kindGenerator.ts';
import { generators } from '#kinds/generators.ts';
import type { Engine } from './addRules.ts';
import type { Analysis } from './createEngine.ts';
import { designFiles } from './designFiles.ts';
import { engine } from './engine.ts';
import { freeValuesOf } from './keptValues.ts';
import { listConnections } from './listConnections.ts';
import { listExamples } from './listExamples.ts';
import { describeAssumed, listStandbys } from './standbyStates.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { secretsOfDesign, withoutSecrets } from '#secrets/designSecrets.ts';

const MAX_LISTED = 5;

/** Refuses the bundle while an imported design still lacks values, so that no placeholder reaches a host unnoticed. */
function missingValues(index: DesignIndex): BundleRefusal | undefined {
  const { design } = index;
  const elements = incompleteElements(index);
  const listed = [
    ...(design.imported?.targetOsUnknown ? ['the target OS'] : []),
    ...elements.slice(0, MAX_LISTED).map((element) => describeUnknown(element, unknownFields(element, design), index)),
    ...(elements.length > MAX_LISTED ? [`and ${elements.length - MAX_LISTED} more`] : []),
  ];
  if (listed.length === 0) return undefined;
  const remedy =
    elements.length > 0
      ? `Enter them, or waive ${UNKNOWN_VALUE_RULE} to accept a value.`
      : 'Select it, or import with --target-os.';
  return {
    message: `The bundle requires values that the imported files do not specify: ${listed.join('; ')}. ${remedy}`,
    elementId: elements[0]?.id,
  };
}

/** The file generator for all kinds. The CLI, the tests and a web worker use it; the page's main thread never loads it. */
export const generator = createGenerator(engine, generators);

/** Generates the files that deploy a design. */
export interface Generator {
  /**
   * The configuration files of the design without failures, sorted by path. Call it only if no error blocks the bundle.
   * @throws ConfigProblem if a name or address cannot be written to a file.
   */
  configs(analysis: Analysis, onDrill?: OnDrill): readonly ConfigFile[];
  /** All files of the bundle, for the design without failures. Call it only if no error blocks the bundle. */
  bundle(analysis: Analysis, options: BundleOptions): Result<Bundle, BundleRefusal>;
}

/** Combines the generators of the element kinds, in the given order. The engine is used to check and draw designs. */
function createGenerator(engine: Engine, printing: readonly KindGenerator[]): Generator {
  const configs: Generator['configs'] = ({ design }, onDrill) =>
    designFiles(printing, engine.analyze(withoutSecrets(design, engine.catalog)), onDrill);
  return {
    configs,
    bundle: (analysis, options) => {
      const { clean: design, values: secrets } = secretsOfDesign(analysis.design, engine.catalog);
      const healthy = engine.analyze(design);
      const missing = missingValues(healthy.index);
      if (missing) return fail(missing);
      const source = {
        design,
        secrets,
        withFreeValues: [...new Set(freeValuesOf(design).map(({ elementName }) => elementName))],
        rules: engine.rules.length,
        notes: listNotes(healthy.index),
        connections: listConnections(engine.kinds, healthy.index),
        examples: listExamples(engine, design),
        assumptions: [
          ...describeTiers(healthy.index),
          ...listStandbys(engine.kinds, healthy.index)
            .filter(({ isConfigured }) => !isConfigured)
            .map(describeAssumed),
          ...describeAssumedFailovers(healthy.index),
        ],
        findings: () => healthy.findings,
        files: (onDrill: OnDrill) => configs(healthy, onDrill),
        diagram: () => engine.draw(healthy),
      };
      return printBundle(source, options);
    },
  };
}

function describeTiers(index: DesignIndex): readonly string[] {
  const names = index.all(Tier).map(({ name }) => name);
  return names.length === 0
    ? []
    : [
        `This bundle does not configure replication or load balancing within ${joinNames(names)}. Set them up yourself.`,
      ];
}
