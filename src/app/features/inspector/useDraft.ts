import { useState, type KeyboardEvent } from 'react';
import type { History } from '#core/edits/history.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import type { Result } from '#core/result.ts';
import { currentDesign, endCoalescing, resetCoalescing, useEditor } from '../../state/store.ts';
import { formatShortcut } from '../../ui/formatShortcut.ts';

const STEPS = ['Ctrl+Z', 'Ctrl+Shift+Z', 'Ctrl+Y'];

interface Draft {
  readonly text: string;
  /** The stored text that the draft is based on. The draft is discarded if the stored text is changed elsewhere. */
  readonly of: string;
  readonly error: string | undefined;
}

/** The props that let a text box hold unfinished input without storing it. */
export interface DraftInput {
  readonly text: string;
  readonly error: string | undefined;
  type(text: string): void;
  leave(): void;
  /** Enter commits the draft and Esc discards it. Undo also discards a draft that is not stored yet. */
  press(event: KeyboardEvent): void;
}

/** Holds the text being typed. `accept` stores valid text and returns its stored form, or returns an error. */
export function useDraft(stored: string, accept: (text: string) => Result<string, string>): DraftInput {
  const [kept, setDraft] = useState<Draft>();
  // What the box held before anything was typed.
  const [entered, setEntered] = useState<{ readonly text: string; readonly history: History }>();
  const draft = kept?.of === stored ? kept : undefined;
  const discard = (): void => {
    if (entered !== undefined && entered.text !== stored && !resetCoalescing(entered.history)) accept(entered.text);
    setEntered(undefined);
    setDraft(undefined);
  };
  return {
    text: draft?.text ?? stored,
    error: draft?.error,
    type: (text) => {
      if (entered === undefined) setEntered({ text: stored, history: useEditor.getState().history });
      const accepted = accept(text);
      setDraft(
        accepted.ok ? { text, of: accepted.value, error: undefined } : { text, of: stored, error: accepted.error },
      );
    },
    leave: () => {
      if (entered?.text === stored && !confirmsExample(entered.history.present)) resetCoalescing(entered.history);
      setEntered(undefined);
      endCoalescing();
      if (draft && draft.error === undefined) setDraft(undefined);
    },
    press: (event) => {
      if (event.key === 'Escape') discard();
      const isStep = STEPS.includes(formatShortcut(event));
      // Undo first discards the invalid draft. The next undo applies to the design.
      if (isStep && draft?.error !== undefined) event.preventDefault();
      if (isStep) setDraft(undefined);
      if (isStep || event.key === 'Enter') {
        endCoalescing();
        setEntered(undefined);
      }
    },
  };
}

/** True if typing has turned an example into an entered value. That is a change, even if the text is the same. */
function confirmsExample({ elements }: Design): boolean {
  return changedElements(elements, currentDesign().elements).added.some(({ id, valueOrigins = {} }) =>
    Object.entries(valueOrigins).some(
      ([field, origin]) => origin === 'entered' && elements[id]?.valueOrigins?.[field]?.startsWith('example:'),
    ),
  );
}
