import type { Defect } from '#core/model/defect.ts';
import type { Design } from '#core/model/design.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { createWorkerCall, type CallOptions } from '#platform/workers/workerCall.ts';
import { withRules } from '../../../state/findings/checkedAnalysis.ts';
import { runInSlices } from '../../../state/runInSlices.ts';
import type { ResilienceRequest } from './resilienceWorker.ts';

const analyze = createWorkerCall<ResilienceRequest, ResilienceReport, number>(
  // Vite finds the worker by exactly this expression.
  () => new Worker(new URL('./resilienceWorker.ts', import.meta.url), { type: 'module' }),
  { keepsWorker: true },
);
const reports = new WeakMap<Design, ResilienceReport>();

/** The cached resilience report of this design, if any. */
export function knownReport(design: Design): ResilienceReport | undefined {
  return reports.get(design);
}

/** Runs the resilience analysis in a worker. Its progress is a fraction from 0 to 1. */
export async function requestReport(
  request: Omit<ResilienceRequest, 'defects'>,
  options?: CallOptions<number>,
): Promise<Result<ResilienceReport, string>> {
  const known = knownReport(request.design);
  if (known?.order === request.order) return succeed(known);
  const defects = await findDefects(request.design, options?.signal);
  const report = defects && (await analyze({ ...request, defects }, options));
  if (!report) return fail('The resilience analysis failed.');
  reports.set(request.design, report);
  return succeed(report);
}

/** Undefined if the request is canceled, or if the rules cannot be loaded. */
function findDefects(design: Design, signal = new AbortController().signal): Promise<readonly Defect[] | undefined> {
  return new Promise((resolve) => {
    const giveUp = (): void => resolve(undefined);
    signal.addEventListener('abort', giveUp);
    withRules((engine) => runInSlices(engine.findDefects(design), signal, resolve), giveUp);
  });
}
