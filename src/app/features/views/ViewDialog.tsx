import { useId, useState } from 'react';
import { withPatch, withViews, type ViewPatch } from '#core/edits/patchView.ts';
import { allow } from '#core/edits/verdict.ts';
import { describeScenario } from '#core/model/describeScenario.ts';
import type { View } from '#core/model/design.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import {
  MAX_CAPTION_LENGTH,
  MAX_SCENARIO_LENGTH,
  MAX_VIEW_NAME_LENGTH,
  MAX_VIEWS,
  STYLE_NAMES,
  styleFields,
  styleOf,
  viewName,
  viewsOf,
  viewStem,
  whyNotViewName,
} from '#core/model/views.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { useDiagramStyle } from '../../state/diagramStyle.ts';
import { savedScenario } from '../../state/followViews.ts';
import { useShownView } from '../../state/shownView.ts';
import { applyVerdict, setScenario, showView, useEditor, currentDesign } from '../../state/store.ts';
import { useAnalysis } from '../../state/useAnalysis.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { FieldRow } from '../inspector/FieldRow.tsx';
import { LabeledSelect } from '../inspector/LabeledSelect.tsx';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';

/** Where a view takes its selection or its scenario from. */
type Source = 'none' | 'saved' | 'current';

/** Edits the view on the screen, or adds one that starts with its layers and arrangement. */
export function ViewDialog({ isNew, onClose }: { readonly isNew: boolean; readonly onClose: () => void }) {
  const id = useId();
  const { design, index, events } = useAnalysis();
  const { selection, viewPosition } = useEditor();
  const shown = useShownView();
  const shownStyle = useDiagramStyle(({ style }) => style);
  const others = viewsOf(design).filter((_view, at) => isNew || at !== viewPosition);
  const isSimulationSaved = isSameValue(events, savedScenario(design, viewPosition));

  const [name, setName] = useState(isNew ? freeName(others) : viewName(shown));
  const [caption, setCaption] = useState(isNew ? '' : (shown.caption ?? ''));
  const [style, setStyle] = useState(shownStyle);
  const [elements, setElements] = useState<Source>(() => {
    // A single element is usually selected for another reason, such as to fail it.
    if (isNew && selection.length > 1) return 'current';
    return shown.selection ? 'saved' : 'none';
  });
  const [scenario, setScenarioSource] = useState<Source>(() => {
    if (isNew && !isSimulationSaved) return events.length > 0 ? 'current' : 'none';
    return shown.scenario ? 'saved' : 'none';
  });
  const [position, setPosition] = useState(isNew ? others.length : viewPosition);

  const problem =
    others.length >= MAX_VIEWS ? `A design can have at most ${MAX_VIEWS} views.` : whyNotViewName(name.trim(), others);
  const namesOf = (ids: readonly string[]): string =>
    formatNames(ids.map((one) => index.get(one))) || 'deleted elements';
  const save = (): void => {
    const patch: ViewPatch = {
      name: !isNew && name.trim() === viewName(shown) ? shown.name : name.trim(),
      caption: caption.replace(/\s+/g, ' ').trim(),
      ...styleFields(style),
      selection: { none: undefined, saved: shown.selection, current: selection }[elements],
      scenario: { none: undefined, saved: shown.scenario, current: events.slice(0, MAX_SCENARIO_LENGTH) }[scenario],
    };
    // The only view of a design has the style of the screen, which it must keep now.
    const kept =
      design.views || (shownStyle === 'workbench' && shown.style === undefined)
        ? others
        : others.map((view) => withPatch(view, styleFields(shownStyle)));
    const all = kept.toSpliced(position, 0, withPatch(shown, patch));
    if (
      !applyVerdict(allow(`${isNew ? 'Add' : 'Change'} the view ${name.trim()}`, (present) => withViews(present, all)))
    )
      return;
    showView(position);
    if (isNew) setScenario(savedScenario(currentDesign(), position));
    onClose();
  };
  const remove = (): void => {
    applyVerdict(
      allow(`Delete the view ${viewName(shown)}`, (present) =>
        withViews(
          present,
          others.map((view) => withPatch(view, styleFields(styleOf(design, view) ?? 'docs'))),
        ),
      ),
    );
    onClose();
  };
  return (
    <Dialog title={isNew ? 'Add view' : 'Edit view'} isSteady onClose={onClose}>
      <form
        className="@container flex flex-col gap-2.5"
        onSubmit={(event) => {
          event.preventDefault();
          if (problem === undefined) save();
        }}
      >
        <FieldRow id={`${id}-name`} label="Name" note={undefined}>
          <input
            id={`${id}-name`}
            data-autofocus
            className={INPUT_CLASSES}
            value={name}
            maxLength={MAX_VIEW_NAME_LENGTH}
            aria-invalid={problem !== undefined}
            aria-describedby={`${id}-file`}
            onFocus={(event) => event.target.select()}
            onChange={(event) => setName(event.target.value)}
          />
          <p
            id={`${id}-file`}
            aria-live="polite"
            className={`mt-0.5 text-xs ${problem === undefined ? 'text-faint' : 'text-bad'}`}
          >
            {problem ?? `Exported as ${viewStem(name)}.svg`}
          </p>
        </FieldRow>
        <FieldRow id={`${id}-caption`} label="Caption" note={undefined}>
          <textarea
            id={`${id}-caption`}
            className={`${INPUT_CLASSES} min-h-16`}
            value={caption}
            maxLength={MAX_CAPTION_LENGTH}
            onChange={(event) => setCaption(event.target.value)}
          />
        </FieldRow>
        <LabeledSelect label="Style" value={style} options={STYLE_NAMES} onChoose={setStyle} />
        <LabeledSelect
          label="Elements"
          {...(selection.length === 0 && {
            help: 'To limit the view to some elements, select them before you open this dialog.',
          })}
          value={elements}
          options={sources(
            'All',
            shown.selection && `Only ${namesOf(shown.selection)}`,
            selection.length > 0 && `The selection: ${namesOf(selection)}`,
          )}
          onChoose={setElements}
        />
        <LabeledSelect
          label="Scenario"
          {...(events.length === 0 && { help: 'To show a failure, simulate it before you open this dialog.' })}
          value={scenario}
          options={sources(
            'Normal operation',
            shown.scenario && describeScenario(shown.scenario, index),
            events.length > 0 && !isSimulationSaved && `The simulation: ${describeScenario(events, index)}`,
          )}
          onChoose={setScenarioSource}
        />
        {others.length > 0 && (
          <LabeledSelect
            label="Position"
            value={String(position)}
            options={Object.fromEntries(['First', ...others.map((view) => `After ${viewName(view)}`)].entries())}
            onChoose={(choice) => setPosition(Number(choice))}
          />
        )}
        <p className="text-xs text-muted">Each view has its own layers and arrangement. Change them in the diagram.</p>
        <DialogActions>
          {!isNew && others.length > 0 && (
            <Button look="danger" className="mr-auto" onClick={remove}>
              Delete view
            </Button>
          )}
          <Button onClick={onClose}>Cancel</Button>
          <Button type="submit" look="accent" disabled={problem !== undefined}>
            {isNew ? 'Add view' : 'Save'}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}

/** The choices that have a label. */
function sources(none: string, saved: string | undefined, current: string | false): Record<Source, string> {
  return { none, ...(saved && { saved }), ...(current && { current }) } as Record<Source, string>;
}

function freeName(others: readonly View[], number = others.length + 1): string {
  return whyNotViewName(`View ${number}`, others) === undefined ? `View ${number}` : freeName(others, number + 1);
}
