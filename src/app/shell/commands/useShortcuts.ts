import { useLayoutEffect } from 'react';
import type { Command } from '../../commands/command.ts';
import { findCommand } from '../../commands/findCommand.ts';
import { openDialog, useShell } from '../../state/shellState.ts';
import { notify } from '../../state/store.ts';
import { isInElementPane } from '../../ui/isInElementPane.ts';
import { isDialogOpen, isTyping } from '../../ui/isTyping.ts';
import { isMac, labelShortcut } from '../../ui/keyLabels.ts';

/** Listens for the shortcuts of these commands. It ignores keys in text boxes, menus and dialogs, and keys that were already handled. */
export function useShortcuts(commands: readonly Command[]): void {
  // A passive effect runs after the paint, so a key pressed on the visible page could be lost.
  useLayoutEffect(() => {
    const listen = (event: KeyboardEvent): void => runCommand(commands, event);
    addEventListener('keydown', listen);
    return () => removeEventListener('keydown', listen);
  }, [commands]);
}

function runCommand(commands: readonly Command[], event: KeyboardEvent): void {
  if (event.defaultPrevented || isDialogOpen()) return;
  if (useShell.getState().dialog) {
    typeAhead(event);
    return;
  }
  const command = findCommand(commands, event);
  if (!command || !isFree(command, event)) return;
  const isOver = event.repeat && command.isHeld !== true;
  // The browser sends no clipboard event for a replayed key, or for Ctrl on a Mac.
  if (command.byBrowser === true && event.isTrusted && !isOver && !(isMac() && event.ctrlKey)) return;
  event.preventDefault();
  if (isOver) return;
  if (command.keysWork === undefined || isInElementPane(event.target)) command.run();
  else
    notify(
      `The shortcut for “${command.label}” does not work here. Press ${labelShortcut(command.keys)} on the diagram.`,
      'bad',
    );
}

/** Buffers the keys typed while the command list is loading, up to Enter. */
function typeAhead(event: KeyboardEvent): void {
  const { dialog } = useShell.getState();
  if (dialog?.name !== 'commands' || dialog.isEntered || event.ctrlKey || event.metaKey || event.altKey) return;
  const isEntered = event.key === 'Enter';
  if (!isEntered && event.key.length !== 1) return;
  event.preventDefault();
  openDialog({ ...dialog, ...(isEntered ? { isEntered } : { typed: `${dialog.typed ?? ''}${event.key}` }) });
}

function isFree(command: Command, { target, key, ctrlKey, metaKey }: KeyboardEvent): boolean {
  if (!(target instanceof Element)) return true;
  if (target.closest('[role="menu"], [role="listbox"]')) return false;
  const isLetter = (key.length === 1 || key === 'Dead') && !ctrlKey && !metaKey;
  if (!isTyping(target)) return true;
  return !isLetter && (command.whileTyping === 'live' ? isLive(target) : command.whileTyping === true);
}

/** True for fields that store their value on each keystroke or choice. */
function isLive(target: Element): boolean {
  return target.closest('[data-live], select') !== null;
}
