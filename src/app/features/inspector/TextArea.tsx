import type { Result } from '#core/result.ts';
import { INPUT_CLASSES } from './TextBox.tsx';
import { useDraft } from './useDraft.ts';

interface Props {
  readonly id: string;
  readonly stored: string;
  readonly describedBy: string | undefined;
  /** For whole paragraphs, which Esc does not discard. */
  readonly isLong?: boolean;
  /** Stores the typed text, and returns it as stored or the reason why it is not. */
  accept(text: string): Result<string, string>;
}

/** A text box of several lines that stores its text while the user types. */
export function TextArea({ id, stored, describedBy = '', isLong = false, accept }: Props) {
  const draft = useDraft(stored, accept);
  const isInvalid = draft.error !== undefined;
  return (
    <>
      <textarea
        id={id}
        rows={2}
        className={`${INPUT_CLASSES} block field-sizing-content resize-y ${isLong ? 'max-h-96 min-h-28' : 'max-h-48 min-h-12'}`}
        value={draft.text}
        aria-invalid={isInvalid || undefined}
        aria-describedby={`${isInvalid ? `${id}-error ` : ''}${describedBy}` || undefined}
        data-live
        onChange={(event) => draft.type(event.target.value)}
        onBlur={draft.leave}
        onKeyDown={(event) => {
          // Enter starts a new line; it does not end the undo step.
          if (event.key !== 'Enter' && !(isLong && event.key === 'Escape')) draft.press(event);
        }}
      />
      {isInvalid && (
        <p id={`${id}-error`} role="alert" className="mt-1 text-xs font-medium text-bad">
          {draft.error}
        </p>
      )}
    </>
  );
}
