import { useEffect, useLayoutEffect } from 'react';
import { findCommand } from '../../commands/findCommand.ts';
import { useShell } from '../../state/shellState.ts';
import { isTyping } from '../../ui/isTyping.ts';
import { pageCommands } from './pageCommands.ts';

/** Buffered keys older than this many milliseconds are dropped, because replaying them would surprise the user. */
const MAX_AGE_MS = 10_000;
/** Keys that are never buffered, because they cannot be replayed or the browser handles them. */
const NEVER_HELD = /^(Tab|Shift|Control|Alt|AltGraph|Meta|F[15-7]|F1[12])$/;
/** The letters that the editor uses with Ctrl. */
const CONTROL_LETTERS = /^[acdegxyz]$/i;

let held: KeyboardEvent[] = [];
let isReady = false;

/** Buffers the keys that are pressed while the editor loads, until `useReplayedKeys` is mounted. */
export function useKeyBuffer(isEditorWanted: boolean): void {
  useLayoutEffect(() => {
    if (!isEditorWanted) return undefined;
    addEventListener('keydown', hold, { capture: true });
    return () => {
      removeEventListener('keydown', hold, { capture: true });
      held = [];
    };
  }, [isEditorWanted]);
}

/** Replays the buffered keys in order. Call it after the hooks that listen for keys. */
export function useReplayedKeys(): void {
  useEffect(() => {
    isReady = true;
    void replay();
    return () => {
      isReady = false;
    };
  }, []);
}

function hold(event: KeyboardEvent): void {
  if (!event.isTrusted || (isReady && held.length === 0)) return;
  held = held.filter(({ timeStamp }) => event.timeStamp - timeStamp < MAX_AGE_MS);
  if (!mustWait(event)) return;
  event.preventDefault();
  event.stopPropagation();
  held.push(event);
}

function mustWait(event: KeyboardEvent): boolean {
  const { key, target, ctrlKey, metaKey } = event;
  if (NEVER_HELD.test(key)) return false;
  // Queue new keys behind the keys being replayed. Otherwise an undo could run before the edit that it should undo.
  const isQueued = held.length > 0;
  if (findCommand(pageCommands, event)) return isQueued;
  if ((ctrlKey || metaKey) && key.length === 1 && !CONTROL_LETTERS.test(key)) return false;
  if (isReady) return true;
  if (useShell.getState().dialog || isTyping(target)) return false;
  if (target instanceof Element && target.closest('dialog, [role="dialog"], [role="menu"]')) return false;
  const isOnControl = target instanceof HTMLElement && target.matches('button, a, input, summary');
  return !isOnControl || !/^(Enter| |Arrow.*)$/.test(key);
}

async function replay(): Promise<void> {
  for (let [event] = held; event && isReady; [event] = held) {
    const target = document.activeElement ?? document.body;
    const isUnused = target.dispatchEvent(new KeyboardEvent('keydown', event));
    // A synthetic event types nothing, but an earlier key may have opened a text box.
    if (isUnused && isTyping(target) && event.key.length === 1 && !event.ctrlKey && !event.metaKey)
      document.execCommand('insertText', false, event.key);
    // Space selects on release, and pans until then.
    target.dispatchEvent(new KeyboardEvent('keyup', event));
    // Wait for the render, because the next key may depend on a focus change or text box caused by this key.
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    held = held.filter((other) => other !== event);
  }
}
