import { baseOf, lookChoiceOf } from '#core/model/look.ts';
import type { ViewPatch } from '#core/edits/patchView.ts';
import { SEPARATION, type Design, type Profile, type Separation, type ViewSettings } from '#core/model/design.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { viewName } from '#core/model/views.ts';
import { fail, succeed } from '#core/result.ts';
import { describePreset, PRESET_NAMES, type LayerPreset } from '#diagram/model/layerPresets.ts';
import { LAYERS, showPreset, toggleLayer, useHiddenLayers, presetOf } from '../../commands/showLayers.ts';
import { useDiagramStyle } from '../../state/diagramStyle.ts';
import { openDialog } from '../../state/shellState.ts';
import { patchShownView, useShownView } from '../../state/shownView.ts';
import { commit } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { FieldRow } from './FieldRow.tsx';
import { HiddenList } from './HiddenList.tsx';
import { LabeledSelect } from './LabeledSelect.tsx';
import { NoteField } from './NoteField.tsx';
import { PageWidthField } from './PageWidthField.tsx';
import { TargetOsField } from './TargetOsField.tsx';
import { TextBox } from './TextBox.tsx';

/** The labels of the preset views and of a custom selection of layers. */
const VIEWS = {
  default: 'Default of the style',
  ...(Object.fromEntries(PRESET_NAMES.map((view) => [view, describePreset(view)])) as Record<LayerPreset, string>),
  own: 'Custom',
};

/** Settings of the design itself, and what its diagram shows. */
export function DesignSettings({ design }: { readonly design: Design }) {
  const change = (label: string, part: Partial<Design>, key?: string): void =>
    commit(label, (present) => ({ ...present, ...part }), key);
  const changeView = (label: string, part: ViewPatch): void =>
    commit(label, (present) => patchShownView(present, part));
  const hidden = useHiddenLayers();
  const view = useShownView();
  const isDocs = useDiagramStyle(({ style }) => style === 'docs');
  return (
    <>
      <div className="flex flex-col gap-2.5">
        <FieldRow id="design-title" label="Title" note={undefined}>
          <TextBox
            id="design-title"
            stored={design.title}
            accept={(text) => {
              if (text.length > MAX_NAME_LENGTH) return fail(`Enter at most ${MAX_NAME_LENGTH} characters.`);
              change('Rename design', { title: text }, 'title');
              return succeed(text);
            }}
          />
        </FieldRow>
        <TargetOsField design={design} />
        <LabeledSelect
          label="Profile"
          help="The Lab profile lowers the severity of findings that affect only redundancy."
          value={design.profile}
          options={{ production: 'Production', lab: 'Lab' }}
          onChoose={(profile: Profile) => change(`Set profile to ${profile}`, { profile })}
        />
        <LabeledSelect
          label="Failure domain level"
          help="Warn when redundant components (replicas, votes, controllers) share a failure domain at this level."
          value={design.separation}
          options={SEPARATION}
          onChoose={(separation: Separation) =>
            change(`Set failure domain level to ${SEPARATION[separation].toLowerCase()}`, { separation })
          }
        />
        <NoteField note={design.note} />
      </div>
      <section className="flex flex-col gap-2.5 border-t border-line pt-3">
        <div className="flex items-center justify-between gap-2">
          <h3 className="min-w-0 truncate text-xs font-semibold text-muted">
            Diagram{design.views && `: ${viewName(view)}`}
          </h3>
          <Button
            look="word"
            size="small"
            className="shrink-0"
            onClick={() => openDialog({ name: 'view', isNew: false })}
          >
            Name and caption…
          </Button>
        </div>
        <PageWidthField />
        <LabeledSelect
          label="Direction"
          help="Applies to the current style, and to what you have not placed."
          value={
            (isDocs ? (view.autoDirection === true ? undefined : view.direction) : view.workbenchDirection) ??
            'automatic'
          }
          options={{ automatic: 'Automatic', LR: 'Left to right', TB: 'Top to bottom' }}
          onChoose={(choice: ViewSettings['direction'] | 'automatic') => {
            const direction = choice === 'automatic' ? undefined : choice;
            const inDocs = direction ? { direction, autoDirection: undefined } : { autoDirection: true };
            changeView('Change diagram direction', isDocs ? inDocs : { workbenchDirection: direction });
          }}
        />
        {baseOf(lookChoiceOf(design)) === 'kolab' && (
          <LabeledSelect
            label="Server labels"
            help="Applies to the Kolab look of the Graphviz style. Naming a server selects Names."
            value={view.titles}
            options={{ names: 'Names', roles: 'Roles' }}
            onChoose={(titles: ViewSettings['titles']) => changeView(`Label servers with ${titles}`, { titles })}
          />
        )}
        <LabeledSelect
          label="Line style"
          value={view.lines ?? 'curved'}
          options={{ curved: 'Curved', straight: 'Straight', angular: 'Angular' }}
          onChoose={(lines: NonNullable<ViewSettings['lines']>) => changeView(`Set line style to ${lines}`, { lines })}
        />
        <LabeledSelect
          label="Frame style"
          value={view.frames ?? 'filled'}
          options={{ filled: 'Filled', outlined: 'Outlined' }}
          onChoose={(frames: NonNullable<ViewSettings['frames']>) =>
            changeView(`Set frame style to ${frames}`, { frames })
          }
        />
        <LabeledSelect
          label="Identical clients"
          help="Collapsed clients share one card. Automatic collapses more than four."
          value={view.clients ?? 'automatic'}
          options={{ automatic: 'Automatic', collapsed: 'Collapsed', separate: 'Separate' }}
          onChoose={(choice: NonNullable<ViewSettings['clients']> | 'automatic') =>
            changeView(`Set identical clients to ${choice}`, { clients: choice === 'automatic' ? undefined : choice })
          }
        />
        <LabeledSelect
          label="Preset"
          help="Select a preset, or select individual layers below."
          value={hasDefaultLayers(view) ? 'default' : (presetOf(hidden) ?? 'own')}
          options={VIEWS}
          onChoose={(preset: LayerPreset | 'default' | 'own') => {
            if (preset === 'default')
              changeView('Show the default layers in the diagram', { hiddenLayers: [], shownLayers: [] });
            else if (preset !== 'own') showPreset(preset);
          }}
        />
        <LayerChoice hidden={hidden} />
        <HiddenList design={design} />
      </section>
    </>
  );
}

function hasDefaultLayers(view: ViewSettings): boolean {
  return view.hiddenLayers.length === 0 && view.shownLayers?.length === 0;
}

function LayerChoice({ hidden }: { readonly hidden: readonly string[] }) {
  return (
    <fieldset>
      <legend className="mb-1 text-sm text-muted">Diagram layers</legend>
      <div className="grid grid-cols-2 gap-x-3">
        {LAYERS.map((layer) => (
          <label key={layer.id} className="flex min-h-7 items-center gap-2 text-sm max-lg:min-h-9">
            <input type="checkbox" checked={!hidden.includes(layer.id)} onChange={() => toggleLayer(layer)} />
            {layer.label}
          </label>
        ))}
      </div>
    </fieldset>
  );
}
