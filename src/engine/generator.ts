import type { ConfigFile } from '../bundle/files/configFragment.ts';
import { printBundle, type Bundle, type BundleOptions, type BundleRefusal } from '../bundle/printBundle.ts';
import type { OnDrill } from '../bundle/runbook/runbookContext.ts';
import { listNotes } from '../core/model/listNotes.ts';
import { fail, type Result } from '../core/result.ts';
import type { KindGenerator } from '../kinds/contract/kindGenerator.ts';
import { generators } from '../kinds/generators.ts';
import type { Analysis, Engine } from './createEngine.ts';
import { designFiles } from './designFiles.ts';
import { engine } from './engine.ts';
import { missingValues } from './missingValues.ts';

/** Prints the files of all kinds. Command, tests and a worker of the page use it; the page itself never loads it. */
export const generator = createGenerator(engine, generators);

/** Writes what a design becomes on its hosts. */
export interface Generator {
  /**
   * The configuration files of the design in good health, sorted by path. Ask only when no error blocks the bundle.
   *
   * @throws ConfigProblem where a name or address cannot be written into a file.
   */
  configs(analysis: Analysis, onDrill?: OnDrill): readonly ConfigFile[];
  /** All files of the bundle, for the design in good health. Ask only when no error blocks the bundle. */
  bundle(analysis: Analysis, options: BundleOptions): Result<Bundle, BundleRefusal>;
}

/** The printer of all kinds' files, in the order of `printing`; designs are judged and drawn by the workbench. */
function createGenerator(engine: Engine, printing: readonly KindGenerator[]): Generator {
  const configs: Generator['configs'] = ({ design }, onDrill) => designFiles(printing, engine.analyze(design), onDrill);
  return {
    configs,
    bundle: ({ design }, options) => {
      const healthy = engine.analyze(design);
      const missing = missingValues(healthy.index);
      if (missing) return fail(missing);
      const source = {
        design,
        rules: engine.rules.length,
        notes: listNotes(healthy.index),
        findings: () => healthy.findings,
        files: (onDrill: OnDrill) => configs(healthy, onDrill),
        diagram: () => engine.draw(healthy),
      };
      return printBundle(source, options);
    },
  };
}
