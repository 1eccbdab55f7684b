import type { Connection } from '#core/model/connection.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ExampleValue } from '#core/model/exampleValue.ts';
import type { ElementNote } from '#core/model/listNotes.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import type { Finding } from '#core/rules/rule.ts';
import { printDiagramDot } from '#diagram/dot/printDiagramDot.ts';
import type { Diagram } from '#diagram/model/diagram.ts';
import { assembleBundle, type BundleImages } from './assembleBundle.ts';
import type { BundleEntry } from './files/bundleEntry.ts';
import type { ConfigFile, ConfigLine } from './files/configFragment.ts';
import { ConfigProblem } from './files/configProblem.ts';
import type { OnDrill } from './runbook/runbookContext.ts';

/** The current activity, as shown to the user, and the overall progress from 0 to 1. */
export interface BundleProgress {
  readonly doing: string;
  readonly done: number;
}

/** The inputs for a bundle: a design with no simulated failures. Each part is computed when it is needed. */
export interface BundleSource {
  readonly design: Design;
  /** The secrets that were taken out of the design. The files are searched for them. */
  readonly secrets: readonly string[];
  /** The names of the elements with free-text options. */
  readonly withFreeValues: readonly string[];
  /** The number of rules that check the design. */
  readonly rules: number;
  readonly notes: readonly ElementNote[];
  readonly connections?: readonly Connection[];
  readonly examples?: readonly ExampleValue[];
  readonly assumptions?: readonly string[];
  findings(): readonly Finding[];
  files(onDrill: OnDrill): readonly ConfigFile[];
  diagram(): Diagram;
}

export interface BundleOptions {
  /** The diagram images, or `later` for a preview. */
  readonly images: BundleImages | 'later';
  readonly onProgress?: (progress: BundleProgress) => void;
}

/** The bundle entries, and its text files with the source elements of each line. Both are sorted by path. */
export interface Bundle {
  readonly entries: readonly BundleEntry[];
  readonly texts: readonly ConfigFile[];
}

/** Why no bundle was generated, and the element with the invalid name or address. */
export interface BundleRefusal {
  readonly message: string;
  readonly elementId: ElementId | undefined;
  readonly field?: string;
}

/** Approximate progress after each stage. Checksums take the remainder. */
const AFTER_CHECKS = 0.05;
const AFTER_HOSTS = 0.4;
const AFTER_DRILLS = 0.8;
const AFTER_DIAGRAM = 0.85;

/**
 * Generates all files of the bundle. The caller checks for blocking errors. A malformed name is rejected even if its
 * error was waived, because it cannot be written to a file.
 */
export function printBundle(
  source: BundleSource,
  { images, onProgress }: BundleOptions,
): Result<Bundle, BundleRefusal> {
  const { design } = source;
  const tell = (doing: string, done: number): void => onProgress?.({ doing, done });
  try {
    tell('Checking the design', 0);
    const findings = source.findings();
    tell('Generating host files', AFTER_CHECKS);
    const files = source.files((done, total) =>
      tell('Simulating failover drills', AFTER_HOSTS + (AFTER_DRILLS - AFTER_HOSTS) * (done / total)),
    );
    tell('Generating the diagram', AFTER_DRILLS);
    const dot = printDiagramDot(source.diagram());
    const onChecksum = (done: number, total: number): void =>
      tell('Computing checksums', AFTER_DIAGRAM + (1 - AFTER_DIAGRAM) * (done / total));
    const entries = assembleBundle({
      design,
      designText: printDesign(design),
      findings,
      files,
      secrets: source.secrets,
      withFreeValues: source.withFreeValues,
      rules: source.rules,
      notes: source.notes,
      connections: source.connections ?? [],
      examples: source.examples ?? [],
      assumptions: source.assumptions ?? [],
      dot,
      images,
      onChecksum,
    });
    return succeed({ entries, texts: textsOf(entries, files) });
  } catch (problem) {
    if (!(problem instanceof ConfigProblem)) throw problem;
    return fail({ message: problem.message, elementId: problem.elementId, field: problem.field });
  }
}

function textsOf(entries: readonly BundleEntry[], files: readonly ConfigFile[]): ConfigFile[] {
  const configs = new Map(files.map((file) => [file.path, file]));
  return entries.flatMap(({ path, content, executable }) => {
    const config = configs.get(path);
    if (config) return [config];
    return typeof content === 'string' ? [{ path, executable, lines: plainLines(content) }] : [];
  });
}

function plainLines(text: string): ConfigLine[] {
  return text
    .replace(/\n$/, '')
    .split('\n')
    .map((line) => ({ text: line, elementIds: [] }));
}
