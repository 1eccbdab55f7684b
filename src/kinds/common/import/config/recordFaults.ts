import type { ElementBase } from '#core/model/element.ts';
import { SUPERSEDED, type FileMistake } from '#core/model/imported.ts';
import type { Located } from '#formats/config/source.ts';
import type { ConfigDraft } from '#import/config/configDraft.ts';

/** A fault that status output shows. */
export interface Fault extends Located {
  readonly ruleId: string;
  readonly message: string;
  /** Returns the element that gets the finding, adding a server if no configuration describes one. */
  readonly element: () => ElementBase;
  readonly effect?: FileMistake['effect'] | undefined;
  /** True if a later status of the same object follows. */
  readonly isSuperseded?: boolean;
}

/** Records each fault once. A paste may show a system before and after a repair, so a fault that the latest status lacks is marked. */
export function recordFaults(draft: ConfigDraft, faults: readonly Fault[]): void {
  const current = new Set(faults.flatMap(({ message, isSuperseded }) => (isSuperseded ? [] : message)));
  for (const { ruleId, at, message, element, effect, isSuperseded } of faults) {
    if (!isSuperseded) draft.fault(element(), ruleId, at, { message, effect });
    else if (!current.has(message)) draft.fault(element(), ruleId, at, message + SUPERSEDED);
  }
}
