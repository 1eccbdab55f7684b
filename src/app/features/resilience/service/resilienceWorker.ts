import type { Defect } from '#core/model/defect.ts';
import type { Design } from '#core/model/design.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { engine } from '#engine/editorEngine.ts';
import { analyzeResilience, type Order } from '#engine/resilience/analyzeResilience.ts';
import { serveRequests } from '#platform/workers/serveRequests.ts';
import { shareElements } from '../../../state/jobs/shareElements.ts';

export interface ResilienceRequest {
  readonly design: Design;
  readonly order: Order;
  /** The page finds them, so that this worker need not load the rules. */
  readonly defects: readonly Defect[];
}

let last: Design | undefined;

serveRequests<ResilienceRequest, ResilienceReport, number>(({ design, order, defects }, reply) => {
  last = last ? shareElements(last, design) : design;
  let percent = 0;
  const report = analyzeResilience(engine.analyze(last, undefined, defects), order, (done) => {
    if (Math.floor(done * 100) === percent) return;
    percent = Math.floor(done * 100);
    reply.progress(done);
  });
  reply.answer(report);
});
