import { useId } from 'react';

/** One of a group of radio buttons, drawn as a card. */
export function WizardChoice({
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
