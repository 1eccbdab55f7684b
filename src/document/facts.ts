import type { ResilienceReport } from '#core/resilience/report.ts';
import type { CheckedAnalysis, Engine } from '#engine/addRules.ts';
import type { Analysis } from '#engine/analysis.ts';
import type { ExampleMarker } from './markExamples.ts';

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
