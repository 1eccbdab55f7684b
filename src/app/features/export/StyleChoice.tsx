import { STYLE_NAMES, styleIdOf, styleWithId, type StyleId } from '#core/model/views.ts';
import type { DiagramAppearance, DrawingStyle, DrawingTheme } from '#diagram/model/theme.ts';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';

const DOT_STYLES = { workbench: STYLE_NAMES.workbench, docs: STYLE_NAMES.docs } as const;
const THEMES = { light: 'Light background', dark: 'Dark background' } as const;

/** Selects the style and background of an exported diagram. DOT is the same whoever draws it, so `isForDot` omits that choice. */
export function StyleChoice({
  choice,
  isForDot = false,
  onChoose,
}: {
  readonly choice: DiagramAppearance;
  readonly isForDot?: boolean;
  readonly onChoose: (choice: DiagramAppearance) => void;
}) {
  const { style, graphviz, theme } = choice;
  const isAlwaysLight = style === 'docs' && (isForDot || graphviz === true);
  return (
    <>
      {isForDot ? (
        <Choice
          label="Diagram style"
          value={style}
          options={DOT_STYLES}
          onChoose={(chosen: DrawingStyle) => onChoose({ ...choice, style: chosen })}
        />
      ) : (
        <Choice
          label="Diagram style"
          value={styleIdOf(style, graphviz)}
          options={STYLE_NAMES}
          onChoose={(id: StyleId) => onChoose({ ...choice, ...styleWithId(id) })}
        />
      )}
      {!isAlwaysLight && (
        <Choice
          label="Diagram background"
          value={theme}
          options={THEMES}
          onChoose={(chosen: DrawingTheme) => onChoose({ ...choice, theme: chosen })}
        />
      )}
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
