import type { Design } from '#core/model/design.ts';
import { lookChoiceOf } from '#core/model/look.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import type { CheckedAnalysis, Engine } from '#engine/addRules.ts';
import type { Analysis } from '#engine/analysis.ts';
import { withoutSecrets } from '#secrets/designSecrets.ts';
import { withCustomerNames, withDiskWords } from './customerNames.ts';
import { createExampleMarker, type ExampleMarker } from './markExamples.ts';

export interface AnalyzedDesign {
  readonly design: Design;
  readonly report: ResilienceReport;
}

/** What the sections of a document are written from. */
export interface Facts {
  readonly engine: Engine;
  /** The design as it is meant, with its findings. */
  readonly analysis: CheckedAnalysis;
  /** The design as it behaves with its errors, before any failure. The report is based on it. */
  readonly healthy: Analysis;
  readonly report: ResilienceReport;
  readonly examples: ExampleMarker;
}

export function factsOf(engine: Engine, given: AnalyzedDesign): Facts {
  const design = withDiskWords(withoutSecrets(given.design, engine.catalog), lookChoiceOf(given.design));
  const analysis = engine.analyze(design);
  return {
    engine,
    report: withCustomerNames(given.report, analysis),
    analysis,
    healthy: engine.simulate(design),
    examples: createExampleMarker(engine, design),
  };
}
