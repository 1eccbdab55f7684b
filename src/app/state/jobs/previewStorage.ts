import { changeStorage } from '#convert/changeStorage.ts';
import { storageOption } from '#convert/storageOption.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { succeed, type Result } from '#core/result.ts';
import { factsOf } from '#document/facts.ts';
import { optionRows } from '#document/optionBlocks.ts';
import { optionsOf } from '#document/options.ts';
import { engine } from '#engine/engine.ts';
import { newId } from '#platform/newId.ts';
import { storageTypes } from '#templates/wizards/index.ts';
import { planOf, type FixPlan } from '../findings/planFix.ts';

interface WantedStorage {
  readonly design: Design;
  readonly elementId: ElementId;
  readonly typeId: string;
}

function requestOf({ elementId, typeId }: WantedStorage): Parameters<typeof changeStorage>[2] {
  return { elementId, type: storageTypes.find(({ id }) => id === typeId) ?? storageTypes[0] };
}

/** The design with another type of storage, and what that changes. */
export function previewStorage(wanted: WantedStorage): Result<FixPlan, string> {
  const result = changeStorage(engine, wanted.design, requestOf(wanted), newId);
  return result.ok ? succeed(planOf(engine, '', wanted.design, result.value)) : result;
}

/** The same as a design of its own. */
export function storageToSave(wanted: WantedStorage): Result<Design, string> {
  return storageOption(engine, wanted.design, requestOf(wanted));
}

/** The rows of the document's table of options, for a design before and after a change. */
export function storageRows({
  design,
  after,
  old,
  now,
}: Readonly<Record<'design' | 'after', Design> & Record<'old' | 'now', ResilienceReport>>): ReturnType<
  typeof optionRows
> {
  return optionRows(
    optionsOf([factsOf(engine, { design, report: old }), factsOf(engine, { design: after, report: now })]),
  );
}
