import { ChevronDown, MessageSquarePlus } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { useId } from 'react';
import type { AppearancePatch } from '#core/edits/setAppearance.ts';
import { calloutTextOf, ICON_LABELS, isCallout, ownerOf, type IconName } from '#core/model/appearance.ts';
import type { ElementBase } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { viewName } from '#core/model/views.ts';
import { fail, succeed } from '#core/result.ts';
import { drawIcon } from '#diagram/drawing/drawIcon.ts';
import { engine } from '#engine/editorEngine.ts';
import { addCallout } from '../../commands/lineCommands.ts';
import { toggleHidden } from '../../commands/toggleHidden.ts';
import { appearanceTarget, appearanceVerdict, sharedAppearance } from '../../state/appearance.ts';
import { labelVerdict } from '../../state/editedText.ts';
import { useDiagramStyle } from '../../state/diagramStyle.ts';
import { shownView, useShownView } from '../../state/shownView.ts';
import { commit, currentDesign, useEditor } from '../../state/store.ts';
import { isLabel } from '../../state/validateName.ts';
import { Button } from '../../ui/Button.tsx';
import { Menu } from '../../ui/Menu.tsx';
import { Shapes } from '../../ui/Shapes.tsx';
import { FieldRow } from './FieldRow.tsx';
import { TextBox } from './TextBox.tsx';

const COLORS = {
  Blue: '#2f68b8',
  Teal: '#1f9aa3',
  Green: '#3a9a4f',
  Yellow: '#e0c020',
  Orange: '#d98a1f',
  Red: '#cc3b3b',
  Purple: '#8a55c4',
  Gray: '#808080',
} as const;

/** How the view on the screen draws the selected elements or the selected line. `element` is the only selected one. */
export function AppearanceFields({ element }: { readonly element?: ElementBase }) {
  const [id, view] = [useId(), useShownView()];
  // These decide what the target is, and whether it has an icon.
  useEditor(({ line }) => line);
  useDiagramStyle(({ style }) => style);
  const [target, design] = [appearanceTarget(), currentDesign()];
  const { keys, name } = target;
  const [key = ''] = keys;
  const stored = design.elements[key];
  const { label = '', color = stored && fieldValue(stored, 'color'), icon, hidden } = sharedAppearance(view, keys);
  const change = (step: string, patch: AppearancePatch, coalesceKey?: string): void =>
    commit(step, appearanceVerdict(step, keys, patch).edit, coalesceKey);
  const isLine = key !== ownerOf(key);
  const hasLabel = !isCallout(key) && (label !== '' || !stored || !isLabel(stored));
  return (
    <section aria-label="Appearance" className="flex w-full flex-col gap-2 border-t border-line pt-3">
      <h3 className="truncate text-xs font-semibold text-muted">
        Appearance{isLine && element && ' of the line'}
        {design.views && ` in ${viewName(view)}`}
      </h3>
      {hasLabel && (
        <FieldRow id={id} label="Shown as" note={undefined}>
          <TextBox
            key={key}
            id={id}
            stored={label}
            placeholder="Default label"
            accept={(text) => {
              const verdict = labelVerdict(target, text);
              if (verdict.ok) commit(verdict.label, verdict.edit, `label:${key}`);
              return verdict.ok ? succeed(text.trim() && text) : fail(verdict.why);
            }}
          />
        </FieldRow>
      )}
      <ColorChoice
        color={typeof color === 'string' ? color : undefined}
        onChoose={(next, isDragging) =>
          change(`Color ${name}`, { color: next }, isDragging ? `color:${key}` : undefined)
        }
      />
      <div className="flex flex-wrap items-center gap-1">
        {!isLine && keys.some(canHaveIcon) && (
          <IconChoice icon={icon} onChoose={(next) => change(`Change the icon of ${name}`, { icon: next })} />
        )}
        {element && calloutTextOf(view.appearance, element) === '' && (
          <Button size="small" onClick={() => addCallout(element)}>
            <MessageSquarePlus aria-hidden="true" size={14} /> Add callout
          </Button>
        )}
      </div>
      <label className="flex min-h-6 items-center gap-2 text-sm max-lg:min-h-9">
        <input type="checkbox" checked={hidden === true} onChange={() => toggleHidden()} />
        Hide in this view
      </label>
    </section>
  );
}

const SWATCH = 'size-6 shrink-0 rounded-md border border-line-strong max-lg:size-9 pointer-coarse:size-11!';

function ColorChoice({
  color,
  onChoose,
}: {
  readonly color: string | undefined;
  readonly onChoose: (color: string | undefined, isDragging: boolean) => void;
}) {
  const name = useId();
  return (
    <div className="flex flex-wrap items-center justify-between">
      <div role="radiogroup" aria-label="Color" className="contents">
        {[['Default color', undefined] as const, ...Object.entries(COLORS)].map(([label, value]) => (
          <input
            key={label}
            type="radio"
            name={name}
            aria-label={label}
            title={label}
            checked={color === value}
            onChange={() => onChoose(value, false)}
            style={{ background: value }}
            className={`${SWATCH} cursor-pointer appearance-none ring-ink ring-inset forced-color-adjust-none checked:ring-2`}
          />
        ))}
      </div>
      <input
        type="color"
        aria-label="Other color"
        title="Other color"
        className="size-6 shrink-0 max-lg:size-9"
        value={color ?? '#ffffff'}
        onChange={({ target }) => onChoose(target.value, true)}
      />
    </div>
  );
}

function IconChoice({
  icon,
  onChoose,
}: {
  readonly icon: IconName | undefined;
  readonly onChoose: (icon: IconName | undefined) => void;
}) {
  const trigger = (
    <Button size="small">
      Icon{icon && `: ${ICON_LABELS[icon]}`} <ChevronDown aria-hidden="true" size={12} />
    </Button>
  );
  const names = [...Object.keys(ICON_LABELS), undefined] as (IconName | undefined)[];
  return (
    <Menu trigger={trigger}>
      <DropdownMenu.RadioGroup value={icon ?? ''} className="grid grid-cols-8">
        {names.map((one) => {
          const [label, isWord] = [one ? ICON_LABELS[one] : 'Default', !one || one === 'none'];
          return (
            <DropdownMenu.RadioItem
              key={label}
              value={one ?? ''}
              aria-label={label}
              title={label}
              textValue={label}
              onSelect={() => onChoose(one)}
              className={`grid h-8 min-w-8 cursor-pointer place-items-center rounded-md text-sm outline-none data-highlighted:bg-hover data-[state=checked]:bg-accent-soft ${isWord ? 'col-span-4' : ''}`}
            >
              {isWord ? (
                label
              ) : (
                <svg aria-hidden="true" width={18} height={18}>
                  <Shapes shapes={drawIcon(one ?? 'none', [9, 9], 18, 'currentColor')} />
                </svg>
              )}
            </DropdownMenu.RadioItem>
          );
        })}
      </DropdownMenu.RadioGroup>
    </Menu>
  );
}

/** Frames and lines have no icon. In the docs style, only the author's boxes have one. */
function canHaveIcon(id: string): boolean {
  const design = currentDesign();
  const { diagram } = engine.drawSections(engine.analyze(design), shownView(design)).sectionOf(id);
  const isOwn = ({ elementId }: { readonly elementId: string }): boolean => elementId === id;
  if (useDiagramStyle.getState().style === 'docs') return diagram.boxes.find(isOwn)?.shape === 'box';
  return diagram.cards.cards.some((card) => (isOwn(card) && card.role !== 'network') || card.rows.some(isOwn));
}
