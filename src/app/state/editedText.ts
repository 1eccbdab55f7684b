import { namesFor } from '#core/edits/rename.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import { calloutTextOf, isCallout } from '#core/model/appearance.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { metadataOf } from '#core/model/field.ts';
import { fieldShape } from '#core/model/fieldShape.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { parseSize, printSize } from '#core/model/size.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { succeed } from '#core/result.ts';
import { drawnTitleOf } from '#diagram/model/titleOf.ts';
import { engine } from '#engine/editorEngine.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { toPastTense } from '../ui/toPastTense.ts';
import {
  appearanceVerdict,
  calloutVerdict,
  lineTarget,
  sharedAppearance,
  type AppearanceTarget,
} from './appearance.ts';
import { useDiagramStyle } from './diagramStyle.ts';
import { useElementUi, type Renaming } from './elementUi.ts';
import { locateLine } from './selectedLine.ts';
import { shownDrawing } from './shownDrawing.ts';
import { shownView } from './shownView.ts';
import { applyVerdict, commit, currentDesign, notify, useEditor } from './store.ts';
import { validateName } from './validateName.ts';

/** A text that is edited in place. */
export interface EditedText {
  readonly label: string;
  readonly value: string;
  validate(text: string): string | undefined;
  /** Applies the text, if any, and closes the text box. */
  end(text: string | undefined): void;
}

/**
 * What the user sees at that place: a callout, a field such as an address or a size, or the name. Where the diagram would not show the typed text as
 * one of these, it becomes a label in this view.
 */
export function editedText(element: ElementBase, renaming: Renaming | undefined): EditedText {
  if (renaming?.place !== 'diagram') return nameText(element, () => true);
  if (renaming.line) return lineText(element, renaming.line);
  const target = { keys: [element.id], name: element.name };
  const { label } = sharedAppearance(shownView(currentDesign()), target.keys);
  return (
    fieldText(element, renaming.shown ?? element.name, target) ??
    (label === undefined
      ? nameText(
          element,
          (design, name) => !isIdentifier(element) && titleIn(design, element)?.includes(name) !== false,
        )
      : labelText(target, label))
  );
}

function isIdentifier({ type }: ElementBase): boolean {
  return engine.catalog.get(type)?.isNameIdentifier === true;
}

function titleIn(design: Design, { id }: ElementBase): string | undefined {
  const { diagram } = engine.drawSections(engine.analyze(design), shownView(design)).sectionOf(id);
  return drawnTitleOf(diagram, useDiagramStyle.getState().style, id);
}

function nameText(element: ElementBase, isShown: (design: Design, name: string) => boolean): EditedText {
  const { id, name: old, type } = element;
  const validate = (name: string): string | undefined => validateName(name, element);
  return {
    label: `New name for ${old || type}`,
    value: old,
    validate,
    end: (text = old) => {
      useElementUi.setState({ renaming: undefined });
      const [name, why] = [text.trim(), validate(text)];
      if (name === old) return;
      if (why !== undefined) return notify(`${why} The name is still ${old}.`, 'bad');
      const [label, edit] = [`Rename ${old || type} to ${name || 'nothing'}`, engine.rename(id, name)];
      if (!isShown(edit(currentDesign(), sequentialIds(currentDesign().elements)), name))
        return void applyVerdict(labelVerdict({ keys: [id], name: old }, name));
      const [before, { notice }] = [currentDesign(), useEditor.getState()];
      commit(label, edit);
      // A notice of the edit's effects comes first.
      if (useEditor.getState().notice === notice) reportRename(before, id);
    },
  };
}

/** Says what a rename has done to the hostname or to another name in the configuration, and offers to change one that has stayed. */
export function reportRename(design: Design, id: ElementId): void {
  const [before, after] = [design.elements[id], currentDesign().elements[id]];
  if (!before || !after || before.name === after.name) return;
  const [[suggested], step] = [namesFor(before, after.name), `Rename ${before.name} to ${after.name}`];
  if (!suggested) {
    const idsIn = (one: Design): string[] =>
      engine
        .analyze(one)
        .groupOf(id)
        .view.managed.map((resource) => resource.id);
    const known = idsIn(design);
    const changed = isIdentifier(after) || idsIn(currentDesign()).some((one) => !known.includes(one));
    if (changed)
      notify(`${toPastTense(step)} Its Pacemaker ID follows the name. To keep the ID, undo this and use Shown as.`);
    return;
  }
  const { field, old, wanted } = suggested;
  const schema = engine.catalog.get(before.type)?.fields[field];
  const what = ((schema && metadataOf(schema)?.label) ?? field).replace(/^[A-Z](?=[a-z])/, (first) =>
    first.toLowerCase(),
  );
  if (fieldValue(after, field) === wanted) return notify(`${toPastTense(step)} The ${what} is now ${wanted}.`);
  notify(`${toPastTense(step)} The ${what} is still ${old || 'empty'}.`, 'good', {
    label: `Change it to ${wanted}`,
    run: () => void applyVerdict(engine.fieldVerdict(currentDesign(), before.id, field, wanted)),
  });
}

function lineText(element: ElementBase, ref: LineRef): EditedText {
  if (isCallout(`${element.id}~${ref.key}`)) return calloutText(element);
  const [target, { text, title } = {}] = [lineTarget(ref), engine.line(currentDesign(), ref)];
  const { label } = sharedAppearance(shownView(currentDesign()), target.keys);
  if (label !== undefined || text === undefined) {
    const shapes = locateLine(shownDrawing(), ref)?.item.shapes ?? [];
    return labelText(target, label ?? shapes.flatMap((shape) => (shape.tag === 'text' ? shape.text : [])).join(', '));
  }
  if (typeof text === 'string') return nameText(element, () => true);
  return textOf(`Label of ${title}`, text.value, (typed) =>
    text.pattern?.test(typed) === false || typed.length > MAX_NAME_LENGTH
      ? labelVerdict(target, typed)
      : allow(`Label ${title}`, text.set(typed)),
  );
}

function calloutText(element: ElementBase): EditedText {
  const text = calloutTextOf(shownView(currentDesign()).appearance, element);
  return textOf(`Callout on ${element.name}`, text.trim().replace(/\s*\n\s*/g, ' '), (typed) =>
    calloutVerdict(element, typed),
  );
}

function labelText(target: AppearanceTarget, value: string): EditedText {
  return textOf(`Label of ${target.name}`, value, (typed) => labelVerdict(target, typed));
}

/** An empty text restores the usual label. */
export function labelVerdict({ keys, name }: AppearanceTarget, label: string): Verdict {
  if (label.length > MAX_NAME_LENGTH) return refuse(`Enter at most ${MAX_NAME_LENGTH} characters.`);
  const step = label.trim() === '' ? `Reset the label of ${name}` : `Label ${name} in this view`;
  return appearanceVerdict(step, keys, { label: label.trim() && label });
}

function fieldText(element: ElementBase, shown: string, target: AppearanceTarget): EditedText | undefined {
  // A rename carries hostnames and paths along, but no addresses.
  const texts = shown.split(' · ').filter((text) => text !== element.name || isIpAddress(text));
  return Object.entries(engine.catalog.get(element.type)?.fields ?? {}).flatMap(([field, schema]) => {
    const [stored, note] = [fieldValue(element, field), metadataOf(schema)];
    const isSize = note?.unit === 'bytes' && typeof stored === 'number';
    const value = isSize ? printSize(stored) : fieldShape(schema)?.kind === 'text' && stored;
    if (typeof value !== 'string' || !texts.includes(value)) return [];
    return textOf(`${note?.label} of ${element.name}`, value, (typed) => {
      if (note?.format && describes(typed, value)) return labelVerdict(target, typed);
      const read = isSize ? parseSize(typed) : succeed(typed);
      if (!read.ok) return refuse(read.error);
      const why = schema.safeParse(read.value).error?.issues[0]?.message;
      return why === undefined
        ? engine.fieldVerdict(currentDesign(), element.id, field, read.value)
        : refuse(`${why}.`);
    });
  })[0];
}

/** True for words that are typed over an address, a subnet, a hostname or a path, and cannot be meant as a new one. */
function describes(typed: string, value: string): boolean {
  if (value.startsWith('/')) return !typed.startsWith('/');
  const isAddress = isIpAddress(value.split('/')[0] ?? '');
  return (isAddress ? /[g-z\P{ASCII}]|^[a-f ]+$/iu : /[^\w.:-]/).test(typed);
}

function textOf(label: string, value: string, verdictOf: (text: string) => Verdict): EditedText {
  return {
    label,
    value,
    validate: (text) => {
      const verdict = verdictOf(text.trim());
      return verdict.ok ? undefined : verdict.why;
    },
    end: (text = value) => {
      useElementUi.setState({ renaming: undefined });
      if (text.trim() !== value) applyVerdict(verdictOf(text.trim()));
    },
  };
}
