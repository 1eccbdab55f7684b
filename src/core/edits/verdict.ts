import type { ElementId } from '../model/element.ts';
import type { Edit } from './edit.ts';

/** What is being dragged: something new from the palette, or an element that exists. */
export type Payload = { readonly new: string } | { readonly move: ElementId };

/** The outcome of trying a drop or a connection: the edit that it would make, or the reason why it is refused. */
export type Verdict = Allowed | Refused;

export interface Allowed {
  readonly ok: true;
  readonly label: string;
  readonly edit: Edit;
  /** The meanings among which the user chooses, if the gesture has no clear one. `label` and `edit` are those of the first. */
  readonly choices?: readonly Allowed[];
  /** True if the edit applies only where the gesture has no other meaning. */
  readonly isFallback?: true;
  /** True if the edit only adds an arrow or a dependency. Drawing a line means that, but dragging one box over another does not. */
  readonly isLine?: true;
  /** True if the edit also adds what the dropped item needs. A drop means that, but it is not suggested. */
  readonly addsMissing?: true;
  /** A sentence about effects that the label does not mention, to show after the edit. */
  readonly note?: string;
  readonly subject?: Subject | undefined;
}

/** What the user has addressed with an edit. The message after the edit reports only what else has changed. */
export interface Subject {
  /** The elements to delete, or those in which `field` was typed. */
  readonly ids?: readonly ElementId[];
  readonly field?: string;
  /** The types of the elements to paste. */
  readonly copiedTypes?: readonly string[];
}

export interface Refused {
  readonly ok: false;
  readonly why: string;
  /** True if the gesture has no meaning for these types of elements, so that `why` is only general advice. */
  readonly isUnrelated?: true;
}

/** A verdict that allows an edit. `label` names the undo step ("Add data disk to bob"). */
export function allow(label: string, edit: Edit): Allowed {
  return { ok: true, label, edit };
}

export function refuse(why: string): Refused {
  return { ok: false, why };
}

/** The first verdict that allows its edit, or else a refusal with the reason `why`. */
export function firstAllowed(verdicts: readonly Verdict[], why: string): Verdict {
  return verdicts.find((verdict) => verdict.ok) ?? refuse(why);
}

/** Combines the possible meanings of a gesture: the only allowed one, a choice among several, or else the first refusal. */
export function choiceOf(verdicts: readonly (Verdict | undefined)[]): Verdict | undefined {
  const allowed = verdicts.filter((verdict) => verdict?.ok === true);
  const likely = allowed.some(({ isFallback }) => !isFallback)
    ? allowed.filter(({ isFallback }) => !isFallback)
    : allowed;
  const choices = [...new Map(likely.flatMap((one) => one.choices ?? [one]).map((one) => [one.label, one])).values()];
  const [first] = likely;
  if (!first) return verdicts.find((verdict) => verdict !== undefined);
  return choices.length > 1 ? { ...first, choices } : first;
}

/** Makes the user confirm an edit that is possible but not the obvious meaning of the gesture. */
export function toConfirm(verdict: Verdict): Verdict {
  return verdict.ok ? { ...verdict, choices: [verdict] } : verdict;
}

/** The meaning of a drop that adds only the item, if it has one. */
export function plainMeaning(verdict: Verdict): Allowed | undefined {
  return verdict.ok ? (verdict.choices ?? [verdict]).find(({ addsMissing }) => !addsMissing) : undefined;
}

export function asFallback(verdict: Verdict): Verdict {
  return verdict.ok ? { ...verdict, isFallback: true } : verdict;
}

export function withSubject(verdict: Verdict, subject: Subject): Verdict {
  return verdict.ok ? { ...verdict, subject } : verdict;
}

/** Extends the edit of a verdict and those of its choices. */
export function mapEdit(verdict: Verdict, extend: (edit: Edit) => Edit): Verdict {
  if (!verdict.ok) return verdict;
  const choices = verdict.choices?.map((choice) => ({ ...choice, edit: extend(choice.edit) }));
  return { ...verdict, edit: extend(verdict.edit), ...(choices && { choices }) };
}

/** Something that can be done with an element from its menu, the command list or the keyboard. */
export interface Action {
  /** Unique and stable among an element's actions. "add-server" equals dropping the palette item "server" on the element. */
  readonly id: string;
  readonly label: string;
  readonly edit: Edit;
}

/** The sections of the palette, most used first. */
export const PALETTE_SECTIONS = [
  'Servers and disks',
  'Replication',
  'Shared storage',
  'Boxes and frames',
  'Services',
  'Network and power',
  'Failure domains',
] as const;

/** Something that can be dragged from the palette, or added at its default location with a click. */
export interface PaletteItem {
  readonly id: string;
  readonly label: string;
  /** Name of an icon of the app's own set. */
  readonly icon: string;
  readonly section: (typeof PALETTE_SECTIONS)[number];
  readonly hint: string;
  /** Additional search terms, which are not shown. */
  readonly words?: string;
}
