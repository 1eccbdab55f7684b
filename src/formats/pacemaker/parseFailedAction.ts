import type { SourceLine } from '#core/model/imported.ts';
import { exitCodeOf, failedAction, readOperationKey, withoutInstance, type FailedAction } from './statusFaults.ts';

/** The layout of Pacemaker 1.0 and early 1.1. */
const OLD = /^(\S+) \(node=([^\s,]+), call=-?\d+, rc=(-?\d+)/;
/** The layout up to Pacemaker 2.1.1, and of later versions with details. */
const DETAILED = /^(\S+) on (\S+) '[^']*' \((-?\d+)\)/;
const SENTENCE = /^(\S+) (?:\S+-interval )?([\w-]+) on (\S+) (?:returned '([^']*)'|could not be executed)(.*)$/;

/** Matches a line that continues a failed action. */
export const CONTINUED_ACTION = /^(?:call|status|exitreason|last-[\w-]+|queued|exec)=/;

/** Reads one entry of "Failed Resource Actions", without its bullet. Undefined for any other text. */
export function parseFailedAction(text: string, at: SourceLine): FailedAction | undefined {
  const [, key, node = '', code] = OLD.exec(text) ?? DETAILED.exec(text) ?? [];
  if (key === undefined) return parseSentence(text, at);
  return failedAction({
    ...readOperationKey(key),
    node,
    code: Number(code),
    execution: /\bstatus='?([\w ]+)/.exec(text)?.[1],
    // The reason may contain apostrophes.
    reason: /\bexitreason='(.*?)(?:'(?:,? ?$|, (?:last-rc-change|queued)=)|$)/.exec(text)?.[1],
    at,
  });
}

function parseSentence(text: string, at: SourceLine): FailedAction | undefined {
  const [, id, action = '', node = '', outcome, rest = ''] = SENTENCE.exec(text) ?? [];
  if (id === undefined) return undefined;
  const detail = /^ \((.*)\)(?: at |$| after )/.exec(rest)?.[1] ?? /^ \((.*)/.exec(rest)?.[1];
  const [execution, ...cause] = outcome === undefined ? (detail ?? 'Error').split(': ') : [undefined, detail];
  return failedAction({
    resourceId: withoutInstance(id),
    action,
    node,
    code: outcome === undefined ? undefined : exitCodeOf(outcome),
    execution,
    reason: cause.join(': ') || /^ \([^)]*\) because '(.*)'/.exec(rest)?.[1],
    at,
  });
}
