import { setAppearance, type AppearancePatch } from '#core/edits/setAppearance.ts';
import { allow, refuse, type Allowed, type Verdict } from '#core/edits/verdict.ts';
import { appearanceAt, calloutIdOf, isCallout, ownerOf, type Appearance } from '#core/model/appearance.ts';
import type { Design, View } from '#core/model/design.ts';
import type { ElementBase } from '#core/model/element.ts';
import { MAX_NOTE_LENGTH } from '#core/model/nameLength.ts';
import { engine } from '#engine/editorEngine.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { locateLine, selectedLine } from './selectedLine.ts';
import { shownDrawing } from './shownDrawing.ts';
import { currentDesign, shownPosition, useEditor } from './store.ts';

/** What a change of appearance applies to. */
export interface AppearanceTarget {
  readonly keys: readonly string[];
  /** As in "Hide alice". */
  readonly name: string;
}

/** The selected line, or else the selected elements. */
export function appearanceTarget(state = useEditor.getState()): AppearanceTarget {
  const [line, keys] = [selectedLine(state), state.selection];
  if (line) return lineTarget(line);
  return {
    keys,
    name: keys.length === 1 ? describeKey(state.history.present, keys[0] ?? '') : `${keys.length} elements`,
  };
}

/** A line with all that are merged into it. */
export function lineTarget(line: LineRef): AppearanceTarget {
  const [ownerId = ''] = line.elementIds;
  const own = `${ownerId}~${line.key}`;
  // An arrow is nothing but its line.
  const isArrow = engine.line(currentDesign(), line)?.text === ownerId;
  const key = isCallout(own) ? calloutIdOf(ownerId) : isArrow ? ownerId : own;
  const { mergedIds = [] } = locateLine(shownDrawing(), line)?.item ?? {};
  return { keys: [key, ...mergedIds], name: describeKey(currentDesign(), key) };
}

export function describeKey({ elements }: Design, key: string): string {
  const element = elements[ownerOf(key)];
  const name = element?.name || `the ${element?.type}`;
  return key === element?.id ? name : isCallout(key) ? `the callout on ${name}` : `the line of ${name}`;
}

/** The values that all keys have in common. */
export function sharedAppearance({ appearance }: View, keys: readonly string[]): Appearance {
  const [first = {}, ...others] = keys.map((key) => appearanceAt(appearance, key) ?? {});
  const isShared = ([field, value]: [string, unknown]): boolean =>
    others.every((one) => one[field as keyof Appearance] === value);
  return Object.fromEntries(Object.entries(first).filter(isShared));
}

/** Changes the appearance in the view on the screen. */
export function appearanceVerdict(label: string, keys: readonly string[], patch: AppearancePatch): Allowed {
  return allow(label, (design) => setAppearance(design, keys, patch, shownPosition()));
}

/** Gives an element's callout a text of its own in the view on the screen. A blank text deletes the callout. The element's note is never changed. */
export function calloutVerdict({ id, name }: ElementBase, text: string): Verdict {
  if (text.length > MAX_NOTE_LENGTH)
    return refuse(`Enter at most ${MAX_NOTE_LENGTH.toLocaleString('en-US')} characters.`);
  const keys = [calloutIdOf(id)];
  return text.trim() === ''
    ? appearanceVerdict(`Delete the callout on ${name}`, keys, {
        text: undefined,
        callout: undefined,
        color: undefined,
        hidden: undefined,
      })
    : appearanceVerdict(`Set the callout on ${name}`, keys, { text });
}
