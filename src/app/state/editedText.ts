import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { ElementBase } from '#core/model/element.ts';
import { metadataOf } from '#core/model/field.ts';
import { fieldShape } from '#core/model/fieldShape.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { parseSize, printSize } from '#core/model/size.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { succeed } from '#core/result.ts';
import { engine } from '#engine/editorEngine.ts';
import { useDiagramStyle } from './diagramStyle.ts';
import { endRenaming, useElementUi, type Renaming } from './elementUi.ts';
import { patchShownView, shownView } from './shownView.ts';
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

/** What the user sees at that place: the label of a line, a field such as an address or a size, or else the name. */
export function editedText(element: ElementBase, renaming: Renaming | undefined): EditedText {
  const line = renaming?.line && engine.line(currentDesign(), renaming.line);
  const text = line?.text;
  if (typeof text === 'object') {
    return textOf(`Label of ${line?.title}`, text.value, (typed) => {
      const why = typed === '' ? undefined : validateName(typed, element);
      return why === undefined ? allow(`Label ${line?.title}`, text.set(typed)) : refuse(why);
    });
  }
  return (
    (renaming?.place === 'diagram' ? fieldText(element, renaming.shown ?? element.name) : undefined) ?? {
      label: `New name for ${element.name || element.type}`,
      value: element.name,
      validate: (name) => validateName(name, element),
      end: (name) => {
        const before = useEditor.getState();
        endRenaming(element.id, name);
        // Some rows show no name, so the change would go unseen.
        const { history, notice } = useEditor.getState();
        if (history === before.history) return;
        const said = notice && notice !== before.notice ? notice.text : `Renamed ${element.name} to ${name}.`;
        if (isTitledByRole(element)) notify(`${said} The diagram shows roles instead of names.`, 'good', SHOW_NAMES);
        else if (renaming?.shown?.includes(element.name) === false && notice === before.notice) notify(said);
      },
    }
  );
}

const SHOW_NAMES = {
  label: 'Show names',
  run: (): void =>
    void applyVerdict(allow('Label servers with names', (design) => patchShownView(design, { titles: 'names' }))),
};

/** True if the diagram calls a server Master or Slave. */
function isTitledByRole({ id }: ElementBase): boolean {
  const view = shownView(currentDesign());
  if (view.titles !== 'roles' || useDiagramStyle.getState().style !== 'docs') return false;
  return engine.draw(engine.analyze(currentDesign()), [], view).status.get(id)?.roleTitle !== undefined;
}

function fieldText(element: ElementBase, shown: string): EditedText | undefined {
  // A rename carries hostnames and paths along, but no addresses.
  const texts = shown.split(' · ').filter((text) => text !== element.name || isIpAddress(text));
  return Object.entries(engine.catalog.get(element.type)?.fields ?? {}).flatMap(([field, schema]) => {
    const [stored, note] = [fieldValue(element, field), metadataOf(schema)];
    const isSize = note?.unit === 'bytes' && typeof stored === 'number';
    const value = isSize ? printSize(stored) : fieldShape(schema)?.kind === 'text' && stored;
    if (typeof value !== 'string' || !texts.includes(value)) return [];
    return textOf(`${note?.label} of ${element.name}`, value, (typed) => {
      const read = isSize ? parseSize(typed) : succeed(typed);
      if (!read.ok) return refuse(read.error);
      const why = schema.safeParse(read.value).error?.issues[0]?.message;
      return why === undefined
        ? engine.fieldVerdict(currentDesign(), element.id, field, read.value)
        : refuse(`${why}.`);
    });
  })[0];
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
      const verdict = text.trim() === value ? undefined : verdictOf(text.trim());
      if (verdict?.ok) commit(verdict.label, verdict.edit);
      else if (verdict) notify(verdict.why, 'bad');
    },
  };
}
