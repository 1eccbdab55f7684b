import type { ElementId } from '#core/model/element.ts';
import { showTab } from '../state/shellState.ts';
import { select } from '../state/store.ts';
import { showCurrentState } from '../state/useShownState.ts';

/** The number of frames to wait for the inspector, which may still have to load. */
const MAX_FRAMES = 120;

/** Selects an element, and moves the focus to one of its fields in the inspector. In a list of rows, `cell` selects the text of a cell, as in `0-label`. */
export function editField(elementId: ElementId, field: string, cell?: string): void {
  select([elementId]);
  focusInInspector(() => {
    const row = document.querySelector(`label[for="${CSS.escape(`${elementId}-${field}`)}"]`)?.parentElement;
    if (cell === undefined) return row?.querySelector<HTMLElement>('input, select, textarea, button');
    const input = document.getElementById(`${elementId}-${field}-${cell}`);
    if (input instanceof HTMLInputElement) input.select();
    return input;
  });
}

/** Moves the focus to the appearance of the selection in the inspector. */
export function editAppearance(): void {
  focusInInspector(() => document.querySelector<HTMLElement>('section[aria-label="Appearance"] input'));
}

/** Clears the selection, and moves the focus to the settings of the design in the inspector. */
export function editDesignSettings(): void {
  select([]);
  focusInInspector(() => document.getElementById('design-title'));
}

function focusInInspector(find: () => HTMLElement | null | undefined): void {
  showTab('inspector');
  showCurrentState();
  const focus = (frame: number): void => {
    const control = find();
    control?.closest('details')?.setAttribute('open', '');
    if (control) control.focus();
    else if (frame < MAX_FRAMES) requestAnimationFrame(() => focus(frame + 1));
  };
  requestAnimationFrame(() => focus(0));
}
