import { ChevronDown, HeartPulse, Trash2, Zap } from 'lucide-react';
import { memo, useMemo, type ReactNode } from 'react';
import type { Action } from '#core/edits/verdict.ts';
import { memberLayoutOf, type Design, type MemberLayout } from '#core/model/design.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { filterGrid, idsIn } from '#core/model/grid.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/editorEngine.ts';
import { applyAddition } from '../../commands/applyAddition.ts';
import { applyNextStep } from '../../commands/applyNextStep.ts';
import { deleteSelected } from '../../commands/deleteSelected.ts';
import { editField } from '../../commands/editField.ts';
import { canChangeStorage, openStorageChange } from '../../commands/elementCommands.ts';
import { openTargets } from '../../state/elementUi.ts';
import { useFindings } from '../../state/findings/checkedAnalysis.ts';
import { failureAction } from '#engine/offeredActions.ts';
import { addEvents } from '../../state/scenario.ts';
import { currentSimulation } from '../../state/useAnalysis.ts';
import { showTab } from '../../state/shellState.ts';
import { patchShownView, shownView, useShownView } from '../../state/shownView.ts';
import { commit } from '../../state/store.ts';
import { useShownState } from '../../state/useShownState.ts';
import { Button } from '../../ui/Button.tsx';
import { lookOf } from '../../ui/severity.ts';
import { Menu, MenuItem } from '../../ui/Menu.tsx';
import { AppearanceFields } from './AppearanceFields.tsx';
import { ElementForm } from './ElementForm.tsx';
import { findNextSteps, isAddition, type NextSteps } from './findNextSteps.ts';
import { LabeledSelect } from './LabeledSelect.tsx';
import { NoteField } from './NoteField.tsx';
import { Relations } from './Relations.tsx';
import { useSafeSteps } from './useSafeSteps.ts';
import { WaivedFindings } from './WaivedFindings.tsx';

const ACTION = 'justify-start! py-0.5 text-left';

const OPTIONS = { row: 'Side by side', column: 'Stacked' } as const;

/** How the members of a cluster or pool are arranged in the diagram; nothing for other elements. */
function MemberLayoutField({ design, element }: { readonly design: Design; readonly element: ElementBase }) {
  const view = useShownView();
  if (engine.nesting(design).node(element.id)?.hasMembers !== true) return null;
  const members = new Set(
    engine
      .nesting(design)
      .node(element.id)
      ?.children.map(({ id }) => id),
  );
  const layout =
    idsIn(view.grid).filter((id) => members.has(id)).length > 1
      ? 'placed'
      : (memberLayoutOf(view, element.id) ?? 'row');
  const choose = (choice: MemberLayout): void =>
    commit(`Set member layout of ${element.name} to ${OPTIONS[choice].toLowerCase()}`, (current) => {
      const { [element.id]: _previous, ...others } = shownView(current).memberLayouts ?? {};
      return patchShownView(current, {
        grid: view.grid && filterGrid(view.grid, (id) => !members.has(id)),
        memberLayouts: choice === 'row' ? others : { ...others, [element.id]: choice },
      });
    });
  return (
    <LabeledSelect
      label="Member layout"
      value={layout}
      options={layout === 'placed' ? { placed: 'As placed', ...OPTIONS } : OPTIONS}
      onChoose={(choice: MemberLayout | 'placed') => choice === 'placed' || choose(choice)}
    />
  );
}

interface Props {
  readonly element: ElementBase;
  readonly analysis: Analysis;
}

/** Everything about one element: its fields, findings, relations, and what can be done with it. */
export function ElementPage(props: Props) {
  // The sections around the form update only after the diagram has shown a keystroke.
  const { analysis, selection } = useShownState();
  // The state of another selection is for the page that is about to replace this one.
  const isOwn = selection.length === 1 && selection[0] === props.element.id;
  return <Sections {...props} later={isOwn ? analysis : props.analysis} />;
}

const Sections = memo(function Sections({ element, analysis, later }: Props & { readonly later: Analysis }) {
  const type = engine.catalog.get(element.type);
  const { id } = element;
  const { below, actions } = useMemo(() => sectionsBelow(id, later), [id, later]);
  if (!type) return null;
  return (
    <div data-split className="-m-3 flex min-h-0 grow flex-col">
      <div className="relative flex min-h-0 grow flex-col gap-4 overflow-y-auto p-3">
        <header data-actions>
          {/* Delete has one place for all elements, so that no other button moves it under the pointer. */}
          <div className="flex items-start justify-between gap-2">
            <h2 className="text-sm font-semibold">{type.label}</h2>
            <Button size="small" look="danger" onClick={deleteSelected}>
              <Trash2 aria-hidden="true" size={14} />
              Delete
            </Button>
          </div>
          <p className="text-xs text-muted">{type.summary}</p>
        </header>
        <ElementForm element={element} type={type} index={analysis.index} isSettled={later.design === analysis.design}>
          <ElementFindings elementId={id} />
        </ElementForm>
        <div className="flex flex-col gap-2.5">
          <MemberLayoutField design={analysis.design} element={element} />
          <NoteField element={element} note={element.note} />
        </div>
        {below}
      </div>
      {actions}
    </div>
  );
});

function sectionsBelow(
  id: ElementId,
  { design, index }: Analysis,
): { readonly below?: ReactNode; readonly actions?: ReactNode } {
  const element = index.get(id);
  if (!element) return {};
  return {
    below: (
      <>
        <AppearanceFields element={element} />
        <Relations element={element} index={index} />
      </>
    ),
    actions: <ElementActions design={design} element={element} {...findNextSteps(design, id)} />,
  };
}

const MOST_SUGGESTIONS = 2;

/** What can be done with an element. It stays at the bottom of the pane, however long the form is. */
function ElementActions({
  design,
  element: { id: elementId, type },
  steps: candidates,
  hasMoreItems,
}: NextSteps & { readonly design: Design; readonly element: ElementBase }) {
  const steps = useSafeSteps(design, candidates);
  const actions = useMemo(
    () =>
      engine
        .actions(design, elementId)
        .filter(({ id, label }) => candidates.every((step) => step.id !== id && step.label !== label)),
    [design, elementId, candidates],
  );
  // A change, such as formatting a volume, can be suggested. Those of a container move it or take it apart, and are not.
  const isContainer = engine.nesting(design).node(elementId)?.form === 'container';
  const changes = actions.filter((action) => !isContainer && !isAddition(action));
  const suggested = [...steps, ...changes].slice(0, MOST_SUGGESTIONS);
  const others = [...steps, ...actions].filter((action) => !suggested.includes(action));
  const apply = (action: Action): void => (steps.includes(action) ? applyNextStep(action) : applyAction(action));
  const hasMenu = hasMoreItems || others.length > 0;
  return (
    <div data-actions className="flex flex-col gap-1 border-t border-line px-3 py-2 empty:hidden">
      {(suggested.length > 0 || hasMenu) && (
        <section aria-label="Next steps" className="flex flex-col gap-1">
          {suggested.map((action) => (
            <Button key={action.id} size="small" className={ACTION} onClick={() => apply(action)}>
              {action.label}
            </Button>
          ))}
          {hasMenu && (
            <Menu
              trigger={
                <Button size="small" className={ACTION}>
                  <span className="grow">More actions</span> <ChevronDown aria-hidden="true" size={12} />
                </Button>
              }
            >
              {hasMoreItems && <MenuItem label="Add element…" onSelect={() => openTargets(elementId, 'add')} />}
              {others.map((action) => (
                <MenuItem key={action.id} label={action.label} onSelect={() => apply(action)} />
              ))}
            </Menu>
          )}
        </section>
      )}
      {canChangeStorage(design, elementId) && (
        <Button size="small" className={ACTION} onClick={() => openStorageChange(elementId)}>
          Change storage to…
        </Button>
      )}
      {engine.catalog.get(type)?.canFail === true && <FailureButton elementId={elementId} />}
    </div>
  );
}

function applyAction({ label, edit }: Action): void {
  applyAddition({ ok: true, label, edit });
}

function ElementFindings({ elementId }: { readonly elementId: ElementId }) {
  const own = useFindings().filter((finding) => finding.elementId === elementId);
  const findings = own.filter((finding) => finding.waived === undefined);
  return (
    <>
      {findings.length > 0 && (
        <ul className="flex flex-col gap-1" aria-label="Findings for this element">
          {findings.map((finding) => {
            const { icon: Icon, one, text, soft } = lookOf(finding);
            return (
              <li key={`${finding.ruleId} ${finding.message}`}>
                <button
                  type="button"
                  onClick={() =>
                    finding.isMissingValue && finding.field !== undefined
                      ? editField(elementId, finding.field)
                      : showTab('findings')
                  }
                  className={`flex w-full items-start gap-2 rounded-md px-2 py-1.5 text-left text-sm ${soft}`}
                >
                  <Icon role="img" aria-label={one} size={15} className={`mt-0.5 shrink-0 ${text}`} />
                  <span>{finding.message}</span>
                </button>
              </li>
            );
          })}
        </ul>
      )}
      <WaivedFindings findings={own.filter((finding) => finding.waived !== undefined)} />
    </>
  );
}

function FailureButton({ elementId }: { readonly elementId: ElementId }) {
  const broken = failureAction(useShownState().analysis, elementId).type === 'recover';
  return (
    <Button size="small" className={ACTION} onClick={() => addEvents(failureAction(currentSimulation(), elementId))}>
      {broken ? <HeartPulse aria-hidden="true" size={14} /> : <Zap aria-hidden="true" size={14} />}
      {broken ? 'Recover' : 'Simulate failure'}
    </Button>
  );
}
