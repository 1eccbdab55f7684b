import { keysOf, type KeyPress } from '../ui/keysOf.ts';
import { hasSingleKeys } from '../ui/singleKeys.ts';
import type { Command } from './command.ts';

/**
 * The command that has these keys. What they write counts first: on some keyboards Shift+1 is “+”. Signs without Ctrl or Alt
 * are no commands for those who want it so.
 */
export function findCommand(commands: readonly Command[], press: KeyPress): Command | undefined {
  const isSingle = press.key.length === 1 && !press.ctrlKey && !press.altKey && !press.metaKey;
  if (isSingle && !hasSingleKeys()) return undefined;
  const byKeys = (pressed: string): Command | undefined => commands.find(({ keys }) => keys.includes(pressed));
  return byKeys(keysOf(press)) ?? (isSingle ? byKeys(shiftedDigit(press)) : undefined);
}

/** "Shift+1", whatever sign the keyboard has there. */
function shiftedDigit({ shiftKey, code }: KeyPress): string {
  return shiftKey ? code.replace(/^Digit/, 'Shift+') : '';
}
