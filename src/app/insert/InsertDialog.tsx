import { useId, useRef, useState, type FormEvent } from 'react';
import { stamps } from '../../stamps/index.ts';
import type { Wanted } from '../../stamps/stamp.ts';
import { marks } from '../marks.ts';
import { Button } from '../ui/Button.tsx';
import { Dialog } from '../ui/Dialog.tsx';
import { DialogActions } from '../ui/DialogActions.tsx';
import { insertStamp } from './insertStamp.ts';
import { parameterId, StampFields } from './StampFields.tsx';
import { StampPreview } from './StampPreview.tsx';
import { usePreview } from './usePreview.ts';

/** Puts a deployment made to measure into the open design, after a look at what it adds. */
export function InsertDialog({ onClose }: { readonly onClose: () => void }) {
  const [wanted, want] = useState<Wanted>({ stamp: stamps[0], values: {} });
  const preview = usePreview(wanted);
  const form = useRef<HTMLFormElement>(null);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const wrong = [...(form.current?.querySelectorAll<HTMLElement>('[aria-invalid="true"]') ?? [])];
    // What the preview blames may have been mended a moment ago: that is judged anew.
    const blamed = preview.ok ? undefined : parameterId(wanted.stamp, preview.parameter ?? '');
    const unread = wrong.find(({ id }) => id !== blamed);
    if (unread) unread.focus();
    else if (insertStamp(wanted)) onClose();
    else wrong[0]?.focus();
  };
  return (
    <Dialog title="Insert into this design" wide isSteady onClose={onClose}>
      <form ref={form} onSubmit={submit} data-test={marks.insert} className="@container flex flex-col gap-4">
        <div className="grid gap-4 @xl:grid-cols-[15rem_minmax(0,1fr)]">
          <fieldset className="flex flex-col gap-1">
            <legend className="sr-only">What to insert</legend>
            {stamps.map((each) => (
              <StampChoice
                key={each.id}
                title={each.title}
                summary={each.summary}
                isChosen={each === wanted.stamp}
                onChoose={() => want({ stamp: each, values: {} })}
              />
            ))}
          </fieldset>
          <StampFields
            key={wanted.stamp.id}
            wanted={wanted}
            preview={preview}
            onChoose={(name, value) => want(({ stamp, values }) => ({ stamp, values: { ...values, [name]: value } }))}
          />
        </div>
        <StampPreview preview={preview} />
        <DialogActions>
          <Button onClick={onClose}>Cancel</Button>
          <Button type="submit" look="accent">
            Insert
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}

function StampChoice({
  title,
  summary,
  isChosen,
  onChoose,
}: {
  readonly title: string;
  readonly summary: string;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}) {
  const id = useId();
  return (
    <label
      htmlFor={id}
      className="relative cursor-pointer rounded-lg border border-line px-3 py-2 hover:bg-hover has-checked:border-accent has-checked:bg-accent-soft has-focus-visible:outline-2 has-focus-visible:outline-accent"
    >
      <input
        id={id}
        type="radio"
        name="stamp"
        checked={isChosen}
        onChange={onChoose}
        aria-labelledby={`${id}-title`}
        aria-describedby={`${id}-summary`}
        {...(isChosen ? { 'data-autofocus': true } : {})}
        className="sr-only"
      />
      <span className="block">
        <span id={`${id}-title`} className="block text-sm font-semibold">
          {title}
        </span>
        <span id={`${id}-summary`} className="block text-xs text-muted">
          {summary}
        </span>
      </span>
    </label>
  );
}
