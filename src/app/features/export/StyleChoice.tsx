import { STYLE_NAMES } from '#core/model/views.ts';
import type { DiagramAppearance, DrawingStyle, DrawingTheme } from '#diagram/model/theme.ts';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';

const THEMES = { light: 'Light background', dark: 'Dark background' } as const;

/** Selects the style and background of an exported diagram. */
export function StyleChoice({
  choice,
  onChoose,
}: {
  readonly choice: DiagramAppearance;
  readonly onChoose: (choice: DiagramAppearance) => void;
}) {
  return (
    <>
      <Choice
        label="Diagram style"
        value={choice.style}
        options={STYLE_NAMES}
        onChoose={(style: DrawingStyle) => onChoose({ ...choice, style })}
      />
      <Choice
        label="Diagram background"
        value={choice.theme}
        options={THEMES}
        onChoose={(theme: DrawingTheme) => onChoose({ ...choice, theme })}
      />
    </>
  );
}

function Choice<Id extends string>({
  label,
  value,
  options,
  onChoose,
}: {
  readonly label: string;
  readonly value: Id;
  readonly options: Readonly<Record<Id, string>>;
  readonly onChoose: (id: Id) => void;
}) {
  return (
    <select
      aria-label={label}
      className={`${INPUT_CLASSES} max-w-52`}
      value={value}
      onChange={(event) => onChoose(event.target.value as Id)}
    >
      {Object.entries<string>(options).map(([id, name]) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </select>
  );
}
