import { DropdownMenu } from 'radix-ui';
import { useRef } from 'react';
import { displayName } from '#core/rules/formatNames.ts';
import { engine } from '#engine/editorEngine.ts';
import { canBeIsolated } from '#kinds/common/index.ts';
import { applyAddition } from '../commands/applyAddition.ts';
import { copyToClipboard, pasteFromClipboard } from '../commands/clipboardCommands.ts';
import { duplicateSelected } from '../commands/copyElements.ts';
import { deleteSelected } from '../commands/deleteSelected.ts';
import { editAppearance } from '../commands/editField.ts';
import { editSelectedText } from '../commands/editText.ts';
import {
  failOrRecover,
  isolateOrReconnect,
  canChangeStorage,
  keysOf,
  openStorageChange,
} from '../commands/elementCommands.ts';
import { focusNewElement, focusedViewOf } from '../commands/focusNewElement.ts';
import { toggleHidden } from '../commands/toggleHidden.ts';
import { appearanceTarget, sharedAppearance } from '../state/appearance.ts';
import { useShownView } from '../state/shownView.ts';
import { addCallout, lineCommands } from '../commands/lineCommands.ts';
import { followLink } from '../commands/pickTarget.ts';
import { shiftElement } from '../commands/shiftElement.ts';
import { showFindingsOf } from '../commands/showFindingsOf.ts';
import { closeMenu, openTargets, startRenaming, type MenuAt } from '../state/elementUi.ts';
import { findingsWithin, useFindingCount } from '../state/findings/findingCounts.ts';
import { failureAction, partitionAction } from '#engine/offeredActions.ts';
import { useAnalysis } from '../state/useAnalysis.ts';
import { applyVerdict, useEditor } from '../state/store.ts';
import { ElementIcon } from '../ui/ElementIcon.tsx';
import { MenuItem } from '../ui/Menu.tsx';
import { testIds } from '../ui/testIds.ts';
import { useRestoreFocus } from '../ui/useRestoreFocus.ts';

/** The maximum width of the menu including its margin, in pixels. */
const WIDEST = 330;

/** The context menu of an element or the background. It is non-modal, because the modal variant injects styles. */
export function ElementMenu({ at }: { readonly at: MenuAt }) {
  const content = useRef<HTMLDivElement>(null);
  const next = useRef<() => void>(undefined);
  const before = useRestoreFocus(content, ({ element: from }) => {
    if (next.current) queueMicrotask(next.current);
    else focusNewElement(at.elementId, focusedViewOf(from));
  });
  const design = useEditor((state) => state.history.present);
  const element = at.elementId === undefined ? undefined : design.elements[at.elementId];
  const name = element ? displayName(element, engine.analyze(design).index) : '';
  // On a narrow page, the menu usually fits on neither side of the pointer, so shift it left.
  const left = innerWidth < 640 ? Math.min(at.x, Math.max(6, innerWidth - WIDEST)) : at.x;
  return (
    <DropdownMenu.Root modal={false} open onOpenChange={(open) => !open && closeMenu()}>
      <DropdownMenu.Trigger asChild>
        <span aria-hidden="true" className="pointer-events-none fixed size-0" style={{ left, top: at.y }} />
      </DropdownMenu.Trigger>
      {/* Rendered inside a landmark so that screen readers find it, or inside the full-screen diagram. */}
      <DropdownMenu.Portal container={document.fullscreenElement ?? document.querySelector('main')}>
        <DropdownMenu.Content
          ref={content}
          data-test={testIds.menu}
          aria-label={element ? `Actions for ${name}` : at.line ? 'Actions for the line' : 'Add'}
          // Opening to the side lets a long menu use the whole height of the page.
          side="right"
          align="start"
          // A long menu scrolls, and a scrollable region must be reachable by keyboard.
          tabIndex={0}
          sideOffset={2}
          collisionPadding={8}
          onCloseAutoFocus={(event) => event.preventDefault()}
          className="z-50 max-h-(--radix-dropdown-menu-content-available-height) max-w-[min(94vw,20rem)] min-w-56 overflow-y-auto rounded-lg border border-line bg-raised p-1 text-ink shadow-raised"
        >
          {element ? (
            <ElementItems
              elementId={element.id}
              name={name}
              place={focusedViewOf(before.element)}
              onClosed={(run) => (next.current = run)}
            />
          ) : at.line ? (
            <>
              {lineCommands(at.line).map(({ run, ...item }) => (
                <MenuItem key={item.label} {...item} onSelect={() => (next.current = run)} />
              ))}
              <HideItem />
            </>
          ) : (
            <BackgroundItems />
          )}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

function ElementItems({
  elementId,
  name,
  place,
  onClosed,
}: {
  readonly elementId: string;
  readonly name: string;
  readonly place: 'diagram' | 'outline';
  /** Registers a callback that runs after the menu has closed and restored the focus, so the callback may move the focus again. */
  readonly onClosed: (run: () => void) => void;
}) {
  const design = useEditor((state) => state.history.present);
  const analysis = useAnalysis();
  const broken = failureAction(analysis, elementId).type === 'recover';
  const isCutOff = partitionAction(analysis, { elementId }).type === 'reconnect';
  const count = useEditor((state) => state.selection.length);
  const element = design.elements[elementId];
  const actions = engine.actions(design, elementId);
  const findings = useFindingCount(findingsWithin, elementId)?.count ?? 0;
  const closed = (run: () => void) => () => onClosed(run);
  return (
    <>
      <MenuLabel>{name}</MenuLabel>
      {canChangeStorage(design, elementId) && (
        <MenuItem label="Change storage to…" onSelect={closed(() => openStorageChange(elementId))} />
      )}
      {actions.map((action) => (
        <MenuItem
          key={action.id}
          label={action.label}
          onSelect={() => applyAddition({ ok: true, label: action.label, edit: action.edit })}
        />
      ))}
      {actions.length > 0 && <MenuLine />}
      <MenuItem
        label="Rename"
        keys={keysOf('rename')}
        onSelect={closed(() => (place === 'diagram' ? editSelectedText() : startRenaming(elementId, place)))}
      />
      <MenuItem label="Change label, color or icon" onSelect={closed(editAppearance)} />
      <HideItem />
      <MenuItem label="Add callout" onSelect={closed(() => element && addCallout(element))} />
      <MenuItem
        label="Add element…"
        keys={keysOf('add-to')}
        onSelect={closed(() => openTargets(elementId, 'add', place))}
      />
      <MenuItem label="Link to…" keys={keysOf('link-to')} onSelect={closed(() => openTargets(elementId, 'link'))} />
      <MenuItem
        label="Draw arrow to…"
        keys={keysOf('arrow-to')}
        onSelect={closed(() => openTargets(elementId, 'arrow'))}
      />
      <MenuItem
        label="Go to linked element"
        keys={keysOf('follow-link')}
        onSelect={closed(() => followLink(elementId, place))}
      />
      <MenuItem label="Move to…" keys={keysOf('move-to')} onSelect={closed(() => openTargets(elementId, 'move'))} />
      <MenuItem
        label="Group into…"
        keys={keysOf('surround')}
        onSelect={closed(() => openTargets(elementId, 'surround', place))}
      />
      <ShiftItem elementId={elementId} label="Move earlier" keys={keysOf('move-forward')} by={-1} />
      <ShiftItem elementId={elementId} label="Move later" keys={keysOf('move-back')} by={1} />
      {findings > 0 && (
        <MenuItem
          label={findings === 1 ? 'Show finding' : `Show ${findings} findings`}
          keys={keysOf('findings-of')}
          onSelect={closed(() => showFindingsOf(elementId))}
        />
      )}
      {engine.catalog.get(element?.type ?? '')?.canFail === true && (
        <MenuItem label={broken ? 'Recover' : 'Simulate failure'} onSelect={() => failOrRecover(elementId)} />
      )}
      {canBeIsolated(element) && (
        <MenuItem
          label={isCutOff ? 'Reconnect' : 'Cut off from the network'}
          onSelect={() => isolateOrReconnect(elementId)}
        />
      )}
      <MenuLine />
      <MenuItem label="Cut" keys={['Ctrl+X']} onSelect={() => void copyToClipboard('cut')} />
      <MenuItem label="Copy" keys={['Ctrl+C']} onSelect={() => void copyToClipboard('copied')} />
      <MenuItem label="Paste" keys={['Ctrl+V']} onSelect={() => void pasteFromClipboard()} />
      <MenuItem label="Duplicate" keys={['Ctrl+D']} onSelect={duplicateSelected} />
      <MenuItem label={count > 1 ? `Delete ${count} elements` : 'Delete'} keys={['Del']} onSelect={deleteSelected} />
    </>
  );
}

function HideItem() {
  const { hidden } = sharedAppearance(useShownView(), appearanceTarget().keys);
  return <MenuItem label={hidden ? 'Show in this view' : 'Hide in this view'} onSelect={() => toggleHidden()} />;
}

/** Reorders an element among its siblings without dragging. It is disabled at either end. */
function ShiftItem({
  elementId,
  label,
  keys,
  by,
}: {
  readonly elementId: string;
  readonly label: string;
  readonly keys: readonly string[];
  readonly by: -1 | 1;
}) {
  const verdict = shiftElement(
    useEditor((state) => state.history.present),
    elementId,
    by,
  );
  return <MenuItem label={label} keys={keys} disabled={!verdict.ok} onSelect={() => applyVerdict(verdict)} />;
}

function BackgroundItems() {
  const design = useEditor((state) => state.history.present);
  const possible = engine.palette.flatMap((item) => {
    const verdict = engine.dropVerdict(design, { new: item.id }, undefined);
    return verdict.ok && (!verdict.addsMissing || verdict.choices) ? [{ item, verdict }] : [];
  });
  return (
    <>
      <MenuItem label="Paste" keys={['Ctrl+V']} onSelect={() => void pasteFromClipboard()} />
      <MenuLine />
      <MenuLabel>Add here</MenuLabel>
      {possible.map(({ item, verdict }) => {
        return (
          <MenuItem
            key={item.id}
            icon={<ElementIcon name={item.icon} />}
            label={item.label}
            onSelect={() => applyAddition(verdict, item.id)}
          />
        );
      })}
    </>
  );
}

function MenuLabel({ children }: { readonly children: string }) {
  return (
    <DropdownMenu.Label className="max-w-72 truncate px-2.5 pt-2 pb-1 text-xs font-semibold text-muted">
      {children}
    </DropdownMenu.Label>
  );
}

function MenuLine() {
  return <DropdownMenu.Separator className="my-1 h-px bg-line" />;
}
