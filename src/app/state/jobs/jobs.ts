import type { Design } from '#core/model/design.ts';
import type { Goal } from '#core/model/goal.ts';
import { buildComparison, buildDocument, type ComparisonInput, type DocumentInput } from '#document/buildDocument.ts';
import { engine } from '#engine/engine.ts';
import { improveDesign } from '#improve/improveDesign.ts';
import { planFix, planFixes, type WantedFix, type WantedFixes } from '../findings/planFix.ts';
import { describeDifferences } from './describeDifferences.ts';
import { layOutHere } from './layOutHere.ts';
import { packDocument } from './packDocument.ts';
import { planHosts } from './planHosts.ts';
import { planPaste } from './planPaste.ts';
import { previewStorage, storageRows, storageToSave } from './previewStorage.ts';
import { previewWizard } from './previewWizard.ts';

/** Takes a fraction from 0 to 1. */
type OnProgress = (done: number) => void;

/** The work that the page leaves to a worker. Inputs and outputs are copied, so they cannot hold functions. */
export const JOBS = {
  comparison: (input: ComparisonInput, onProgress: OnProgress) =>
    buildComparison(engine, { ...input, onProgress }, layOutHere),
  describeDifferences,
  document: (input: DocumentInput, onProgress: OnProgress) =>
    buildDocument(engine, { ...input, onProgress }, layOutHere),
  improve: ({ design, goal }: { readonly design: Design; readonly goal: Goal }, onProgress: OnProgress) =>
    improveDesign(design, goal, onProgress),
  packDocument,
  planFix: (wanted: WantedFix) => planFix(engine, wanted),
  planFixes: (wanted: WantedFixes) => planFixes(engine, wanted),
  planHosts,
  planPaste,
  previewStorage,
  previewWizard,
  storageRows,
  storageToSave,
};

export type JobName = keyof typeof JOBS;
export type JobInput<Name extends JobName> = Parameters<(typeof JOBS)[Name]>[0];
export type JobOutput<Name extends JobName> = Awaited<ReturnType<(typeof JOBS)[Name]>>;

export interface JobRequest {
  readonly name: JobName;
  readonly input: JobInput<JobName>;
}
