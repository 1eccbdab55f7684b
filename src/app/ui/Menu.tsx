import { Check } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import type { PointerEvent, ReactNode } from 'react';
import { labelShortcut } from './keyLabels.ts';

/** The button of a menu, and whether the menu is open when it is first rendered. */
export interface MenuOpener {
  readonly trigger: ReactNode;
  readonly defaultOpen?: boolean;
}

/**
 * A drop-down menu. It is non-modal, because the modal variant injects styles that the CSP blocks. It has no portal, so it stays in its trigger's
 * landmark.
 */
export function Menu({
  trigger,
  defaultOpen = false,
  children,
  wide = false,
}: MenuOpener & {
  readonly children: ReactNode;
  readonly wide?: boolean;
}) {
  return (
    <DropdownMenu.Root modal={false} defaultOpen={defaultOpen}>
      <DropdownMenu.Trigger asChild>{trigger}</DropdownMenu.Trigger>
      <DropdownMenu.Content
        align="start"
        // A long menu scrolls, and a scrollable region must be reachable by keyboard.
        tabIndex={0}
        sideOffset={4}
        collisionPadding={8}
        onCloseAutoFocus={(event) => {
          // If the chosen entry opened a text box, leave the focus there.
          if (document.activeElement instanceof HTMLInputElement) event.preventDefault();
        }}
        className={`z-50 max-h-(--radix-dropdown-menu-content-available-height) overflow-y-auto rounded-lg border border-line bg-raised p-1 text-ink shadow-raised ${wide ? 'w-88' : 'min-w-52'} max-w-[94vw]`}
      >
        {children}
      </DropdownMenu.Content>
    </DropdownMenu.Root>
  );
}

/** One entry of a menu, with its keys at the right. */
export function MenuItem({
  icon,
  label,
  hint,
  keys,
  disabled = false,
  onSelect,
}: {
  readonly icon?: ReactNode;
  readonly label: string;
  readonly hint?: string | undefined;
  /** The shortcuts, as in a command. */
  readonly keys?: readonly string[] | undefined;
  readonly disabled?: boolean;
  readonly onSelect: () => void;
}) {
  return (
    <DropdownMenu.Item
      disabled={disabled}
      onSelect={onSelect}
      onPointerLeave={keepKeyboardFocus}
      className="flex cursor-pointer items-start gap-2.5 rounded-md px-2.5 py-1.5 text-sm outline-none data-disabled:cursor-not-allowed data-disabled:opacity-45 data-highlighted:bg-hover max-lg:py-2.5"
    >
      {icon !== undefined && <span className="mt-0.5 text-muted">{icon}</span>}
      <span className="flex-1">
        <span className="block">{label}</span>
        {hint !== undefined && <span className="block text-xs text-muted">{hint}</span>}
      </span>
      {keys && <kbd className="mt-px font-sans text-xs text-muted">{labelShortcut(keys)}</kbd>}
    </DropdownMenu.Item>
  );
}

/** A menu section with a heading and radio items. */
export function MenuChoice<C extends string>({
  label,
  choices,
  chosen,
  onChoose,
}: {
  readonly label: string;
  readonly choices: readonly (readonly [C, string])[];
  readonly chosen: C;
  readonly onChoose: (choice: C) => void;
}) {
  return (
    <DropdownMenu.RadioGroup
      aria-label={label}
      value={chosen}
      className="border-line not-first:mt-1 not-first:border-t"
    >
      <DropdownMenu.Label className="px-2.5 pt-1.5 text-xs font-semibold text-muted">{label}</DropdownMenu.Label>
      {choices.map(([choice, words]) => (
        <DropdownMenu.RadioItem
          key={choice}
          value={choice}
          onSelect={() => onChoose(choice)}
          onPointerLeave={keepKeyboardFocus}
          className="flex cursor-pointer items-center gap-2.5 rounded-md px-2.5 py-1.5 text-sm outline-none data-highlighted:bg-hover max-lg:py-2.5"
        >
          <CheckMark />
          {words}
        </DropdownMenu.RadioItem>
      ))}
    </DropdownMenu.RadioGroup>
  );
}

/** A menu entry that switches something on or off, and leaves the menu open. */
export function MenuToggle({
  label,
  isOn,
  onToggle,
}: {
  readonly label: string;
  readonly isOn: boolean;
  readonly onToggle: () => void;
}) {
  return (
    <DropdownMenu.CheckboxItem
      checked={isOn}
      onCheckedChange={onToggle}
      onSelect={(event) => event.preventDefault()}
      onPointerLeave={keepKeyboardFocus}
      className="flex cursor-pointer items-center gap-2.5 rounded-md px-2.5 py-1 text-sm outline-none data-highlighted:bg-hover"
    >
      <CheckMark />
      {label}
    </DropdownMenu.CheckboxItem>
  );
}

function CheckMark() {
  return (
    <span className="w-3.5">
      <DropdownMenu.ItemIndicator>
        <Check aria-hidden="true" size={14} />
      </DropdownMenu.ItemIndicator>
    </span>
  );
}

/**
 * Radix clears the focus whenever the pointer leaves an item. That also happens when focusing another item scrolls a long menu under a resting pointer,
 * so only the focused item may clear it.
 */
function keepKeyboardFocus(event: PointerEvent): void {
  if (event.currentTarget !== document.activeElement) event.preventDefault();
}
