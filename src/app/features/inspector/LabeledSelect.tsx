import { useId } from 'react';
import { FieldRow } from './FieldRow.tsx';
import { INPUT_CLASSES } from './TextBox.tsx';

export function LabeledSelect<T extends string>({
  label,
  help,
  value,
  options,
  onChoose,
}: {
  readonly label: string;
  readonly help?: string;
  readonly value: T;
  readonly options: Readonly<Partial<Record<T, string>>>;
  readonly onChoose: (value: T) => void;
}) {
  const id = useId();
  const keys = Object.keys(options) as T[];
  return (
    <FieldRow id={id} label={label} note={help === undefined ? undefined : { label, help }}>
      <select
        id={id}
        aria-describedby={help === undefined ? undefined : `${id}-note`}
        className={INPUT_CLASSES}
        value={value}
        onChange={(event) => {
          const chosen = keys.find((key) => key === event.target.value);
          if (chosen !== undefined) onChoose(chosen);
        }}
      >
        {keys.map((key) => (
          <option key={key} value={key}>
            {options[key]}
          </option>
        ))}
      </select>
    </FieldRow>
  );
}
