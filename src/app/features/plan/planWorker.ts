import type { Plan, PlanRefusal } from '#bundle/plan/plan.ts';
import { zipBundle } from '#bundle/zipBundle.ts';
import type { Design } from '#core/model/design.ts';
import { slugOf } from '#core/model/slug.ts';
import { succeed, type Result } from '#core/result.ts';
import type { DiffInput } from '#engine/findDifferences.ts';
import { planChange } from '#plan/planChange.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { serveRequests } from '#platform/workers/serveRequests.ts';

export interface PlanRequest {
  readonly current: DiffInput;
  readonly target: Design;
  readonly replaced: readonly string[];
}

/** A plan whose files are packed as a ZIP archive. */
export interface PackedPlan extends Omit<Plan, 'files'> {
  /** Absent if the plan has no files. */
  readonly archive?: { readonly name: string; readonly bytes: Uint8Array };
}

export type PlanAnswer = Result<PackedPlan, PlanRefusal>;

function pack({ files, ...plan }: Plan, title: string): PackedPlan {
  if (files.length === 0) return plan;
  const bytes = zipBundle(`${slugOf(title)}-plan`, files);
  return { ...plan, archive: { name: `${downloadStem(title)}-plan.zip`, bytes } };
}

serveRequests<PlanRequest, PlanAnswer>(({ current, target, replaced }, reply) => {
  const plan = planChange(current, target, { replaced });
  reply.answer(plan.ok ? succeed(pack(plan.value, target.title)) : plan);
});
