import type { KeyPress } from '../ui/keysOf.ts';
import { deleteCommand, elementCommands } from './elementCommands.ts';
import { findCommand } from './findCommand.ts';

const COMMANDS = [deleteCommand, ...elementCommands];

/** The keys that the diagram and the outline share for what is selected. True if it was one of them; held down, most act once. */
export function runElementKey(event: KeyPress & { readonly repeat: boolean }): boolean {
  const command = findCommand(COMMANDS, event);
  if (!event.repeat || command?.isHeld === true) command?.run();
  return command !== undefined;
}
