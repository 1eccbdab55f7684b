import type { Design } from '#core/model/design.ts';
import { succeed } from '#core/result.ts';
import { serveRequests } from '#platform/workers/serveRequests.ts';
import { JOBS, type JobRequest } from './jobs.ts';
import { shareElements } from './shareElements.ts';

let last: Design | undefined;

serveRequests<JobRequest, unknown, number>(({ name, input }, reply) => {
  const job = JOBS[name] as (input: unknown, onProgress: (done: number) => void) => unknown;
  const shared =
    'design' in input ? { ...input, design: (last = shareElements(last ?? input.design, input.design)) } : input;
  Promise.resolve(job(shared, reply.progress))
    .then((output) => reply.answer(succeed(output)))
    .catch(reportError);
});
