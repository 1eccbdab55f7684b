import type { Allowed } from '#core/edits/verdict.ts';
import type { ElementId } from '#core/model/element.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { createStore } from '../ui/createStore.ts';
import { showEditingPane } from './shellState.ts';
import { refuseIfReadOnly, select } from './store.ts';

/** A context menu at a window position, for an element, a line that is none, or the background. */
export interface MenuAt {
  readonly elementId: ElementId | undefined;
  readonly line?: LineRef | undefined;
  readonly x: number;
  readonly y: number;
}

/** The dialog that lists targets for an element: its purpose, and the pane in which the element had the focus. */
export interface TargetList {
  readonly elementId: ElementId;
  readonly purpose: 'link' | 'arrow' | 'move' | 'add' | 'follow' | 'surround';
  readonly place: Place;
}

/** The menu that asks what a gesture means, at the window position where the gesture ended. */
export interface ChoiceMenuAt {
  readonly x: number;
  readonly y: number;
  readonly choices: readonly Allowed[];
  choose(choice: Allowed): void;
}

export interface Renaming {
  readonly elementId: ElementId;
  readonly place: Place;
  /** The line on which the text is. */
  readonly line?: LineRef;
  /** The text that the diagram shows there, which can be that of a field. */
  readonly shown?: string | undefined;
  /** The first character of a text that replaces the old one. */
  readonly typed?: string | undefined;
}

/** The menu, list or rename box that is open for an element. Only one is open at a time. */
interface ElementUi {
  readonly menu: MenuAt | undefined;
  readonly choiceMenu: ChoiceMenuAt | undefined;
  /** The open target list: for linking, moving, adding, wrapping or following links. */
  readonly targets: TargetList | undefined;
  readonly renaming: Renaming | undefined;
}

export const useElementUi = createStore<ElementUi>(() => ({
  menu: undefined,
  choiceMenu: undefined,
  targets: undefined,
  renaming: undefined,
}));

/** Opens the menu of an element, which is selected first. */
export function openMenu(menu: MenuAt, selection: readonly ElementId[]): void {
  if (menu.elementId !== undefined && !selection.includes(menu.elementId)) select([menu.elementId]);
  useElementUi.setState({ menu });
}

export function closeMenu(): void {
  useElementUi.setState({ menu: undefined });
}

/** Opens the menu of meanings, or closes it (undefined). */
export function setChoiceMenu(choiceMenu: ChoiceMenuAt | undefined): void {
  useElementUi.setState({ choiceMenu });
}

export function openTargets(elementId: ElementId, purpose: TargetList['purpose'], place: Place = 'diagram'): void {
  useElementUi.setState({ targets: { elementId, purpose, place } });
}

export function closeTargets(): void {
  useElementUi.setState({ targets: undefined });
}

/** Opens a text box over the element's name, and brings the diagram or the outline to the front for it. */
export function startRenaming(
  elementId: ElementId,
  place: Place,
  more: Pick<Renaming, 'line' | 'shown' | 'typed'> = {},
): void {
  if (refuseIfReadOnly()) return;
  showEditingPane(place);
  useElementUi.setState({ renaming: { elementId, place, ...more } });
}

/** The panes in which elements can have the keyboard focus. */
export type Place = 'diagram' | 'outline';
