import { useId, useState, type ReactNode } from 'react';
import {
  FONT_SIZES,
  FRAME_SHAPES,
  keysOf,
  LINE_ROLES,
  ROLE_TITLES,
  SHAPE_TITLES,
  SHAPED_TITLES,
  WORDS,
  type OwnLook,
  type Role,
} from '#core/model/look.ts';
import { hexOf, LOOKS } from '#diagram/model/docsLook.ts';
import { COMMON_FONTS } from '#formats/fonts.ts';
import { FieldRow } from '../inspector/FieldRow.tsx';
import { LabeledSelect } from '../inspector/LabeledSelect.tsx';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';

interface Props {
  readonly draft: OwnLook;
  /** By the path of the setting, such as `colors.plain.fill`. */
  readonly errors: ReadonlyMap<string, string>;
  readonly onChange: (draft: OwnLook) => void;
}

const FAILURES: readonly Role[] = ['read-only', 'outdated', 'unavailable', 'failed', 'down', 'interrupted'];
const COLOR_ROW = 'grid grid-cols-2 items-start gap-x-2 text-sm text-muted @sm:grid-cols-[1fr_8.25rem_8.25rem]';
const OTHER_FONT = 'Another font…';
const SIZES = Array.from({ length: FONT_SIZES.most - FONT_SIZES.least + 1 }, (_, at) => FONT_SIZES.least + at);

/** The settings of a look. An empty field has the value of the built-in look. */
export function LookFields({ draft, errors, onChange }: Props) {
  const base = LOOKS[draft.base];
  const { font = base.font.name, fontSize = base.textSize } = draft;
  const [isTyped, setIsTyped] = useState(false);
  const isOther = isTyped || !COMMON_FONTS.some((name) => name === font);
  const set = (path: readonly string[], value: unknown, usual?: unknown): void =>
    onChange(withValue(draft, path, value === '' || value === usual ? undefined : value) as OwnLook);
  const fieldAt = (...path: readonly string[]): Omit<FieldProps, 'label' | 'usual'> => ({
    value: (path.reduce<unknown>((owner, key) => Object(owner)[key], draft) as string | undefined) ?? '',
    error: errors.get(path.join('.')),
    onChange: (value) => set(path, value),
  });
  const colorRows = (roles: readonly Role[]): ReactNode => (
    <div className="flex flex-col gap-1">
      <div aria-hidden="true" className={COLOR_ROW}>
        <span className="text-xs @sm:col-start-2">Line</span>
        <span className="text-xs">Fill</span>
      </div>
      {roles.map((role) => {
        const [title, { line, fill = base.light.paper }] = [ROLE_TITLES[role], base.light.pens[role]];
        return (
          <div key={role} className={COLOR_ROW}>
            <span className="pt-1 @max-sm:col-span-full">{title}</span>
            <ColorBox label={`${title}, line`} usual={hexOf(line)} {...fieldAt('colors', role, 'line')} />
            {!(role in LINE_ROLES) && (
              <ColorBox label={`${title}, fill`} usual={hexOf(fill)} {...fieldAt('colors', role, 'fill')} />
            )}
          </div>
        );
      })}
    </div>
  );
  return (
    <>
      <LabeledSelect
        label="Font"
        value={isOther ? OTHER_FONT : font}
        options={Object.fromEntries([...COMMON_FONTS, OTHER_FONT].map((name) => [name, name]))}
        onChoose={(name) => {
          setIsTyped(name === OTHER_FONT);
          if (name !== OTHER_FONT) set(['font'], name, base.font.name);
        }}
      />
      {isOther && (
        <TextRow
          label="Font name"
          usual={base.font.name}
          help="It shows only where it is installed."
          {...fieldAt('font')}
        />
      )}
      <LabeledSelect
        label="Font size"
        value={`${fontSize} pt`}
        options={Object.fromEntries([...SIZES, fontSize].map((size) => [`${size} pt`, `${size} pt`]))}
        onChoose={(size) => set(['fontSize'], Number.parseFloat(size), base.textSize)}
      />
      <Section title="Colors">
        <div className={COLOR_ROW}>
          <span className="pt-1 @max-sm:col-span-full">Text</span>
          <ColorBox label="Text color" usual={base.light.ink} {...fieldAt('textColor')} />
        </div>
        {colorRows(keysOf(ROLE_TITLES).filter((role) => !FAILURES.includes(role)))}
      </Section>
      <Section title="Colors of failures">
        <p className="text-xs text-muted">A state keeps its word and its line pattern, whatever its colors are.</p>
        {colorRows(FAILURES)}
      </Section>
      <Section title="Shapes">
        {keysOf(SHAPED_TITLES).map((type) => (
          <LabeledSelect
            key={type}
            label={SHAPED_TITLES[type]}
            value={draft.shapes?.[type] ?? base.shapes[type]}
            options={
              type === 'frame' ? Object.fromEntries(FRAME_SHAPES.map((one) => [one, SHAPE_TITLES[one]])) : SHAPE_TITLES
            }
            onChoose={(shape) => set(['shapes', type], shape, base.shapes[type])}
          />
        ))}
      </Section>
      <Section title="Wording">
        {Object.values(WORDS)
          .flat()
          .map((usual) => (
            <TextRow key={usual} label={usual} usual={usual} {...fieldAt('words', usual)} />
          ))}
      </Section>
    </>
  );
}

function withValue(owner: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  return key === undefined ? value : { ...Object(owner), [key]: withValue(Object(owner)[key], rest, value) };
}

function Section({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <details className="border-t border-line pt-2">
      <summary className="min-h-6 cursor-pointer text-sm font-semibold max-lg:min-h-9">{title}</summary>
      <div className="mt-2 flex flex-col gap-2">{children}</div>
    </details>
  );
}

interface FieldProps {
  readonly label: string;
  readonly value: string;
  /** What applies while the field is empty. */
  readonly usual: string;
  readonly error: string | undefined;
  readonly onChange: (value: string) => void;
}

function TextInput(props: FieldProps & { readonly id?: string; readonly onBlur?: () => void }) {
  const { id, label, value, usual, error, onChange, onBlur } = props;
  const errorId = useId();
  return (
    <div className="min-w-0 grow">
      <input
        id={id}
        aria-label={id === undefined ? label : undefined}
        className={INPUT_CLASSES}
        value={value}
        placeholder={usual}
        spellCheck={false}
        autoComplete="off"
        aria-invalid={error !== undefined || undefined}
        aria-describedby={error && errorId}
        onChange={({ target }) => onChange(target.value)}
        onBlur={onBlur}
      />
      {error !== undefined && (
        <p id={errorId} className="mt-1 text-xs font-medium text-bad">
          {error}
        </p>
      )}
    </div>
  );
}

function TextRow({ help, ...field }: FieldProps & { readonly help?: string }) {
  const [id, { label }] = [useId(), field];
  return (
    <FieldRow id={id} label={label} note={help === undefined ? undefined : { label, help }}>
      <TextInput id={id} {...field} />
    </FieldRow>
  );
}

/** A CSS color such as "navy" or "rgb(0 58 112)" as #rrggbb. Any other text stays. */
function codeOf(text: string): string {
  const pen = document.createElement('canvas').getContext('2d');
  if (!pen || !CSS.supports('color', text)) return text;
  pen.fillStyle = text;
  return pen.fillStyle;
}

/** A color picker, and a text box for the code that a style guide states. */
function ColorBox(field: FieldProps) {
  const { label, value, usual, error, onChange } = field;
  return (
    <div className="flex items-start gap-1">
      <input
        type="color"
        aria-label={`Pick: ${label}`}
        className="h-7 w-8 shrink-0 cursor-pointer max-lg:size-9"
        value={value === '' || error !== undefined ? usual : value}
        onChange={({ target }) => onChange(target.value)}
      />
      <TextInput
        {...field}
        onChange={(text) => onChange(text.trim().replace(/^[\da-f]{6}$/i, '#$&'))}
        onBlur={() => error !== undefined && onChange(codeOf(value))}
      />
    </div>
  );
}
