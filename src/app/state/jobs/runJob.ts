import { fail, type Result } from '#core/result.ts';
import { createWorkerCall, type CallOptions } from '#platform/workers/workerCall.ts';
import type { JobInput, JobName, JobOutput, JobRequest } from './jobs.ts';

const call = createWorkerCall<JobRequest, unknown, number>(
  // Vite finds the worker by exactly this expression.
  () => new Worker(new URL('./jobWorker.ts', import.meta.url), { type: 'module' }),
  { keepsWorker: true },
);

/** Runs a job in a worker. The signal ends that worker, and the promise then never settles. */
export async function runJob<Name extends JobName>(
  name: Name,
  input: JobInput<Name>,
  options: CallOptions<number>,
): Promise<Result<JobOutput<Name>, string>> {
  const answer = (await call({ name, input }, options)) as Result<JobOutput<Name>, string> | undefined;
  return answer ?? fail('The computation failed, or its code could not be loaded.');
}
