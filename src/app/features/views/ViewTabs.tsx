import { Pencil, Plus, TriangleAlert, Zap } from 'lucide-react';
import { useEffect, useRef, type KeyboardEvent } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { withoutDeleted } from '#core/edits/patchView.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import { deletedNames, viewName, viewsOf } from '#core/model/views.ts';
import { describeDeleted } from '#figures/describeDeleted.ts';
import { savedScenario } from '../../state/followViews.ts';
import { openDialog } from '../../state/shellState.ts';
import { patchShownView, shownView, useShownView } from '../../state/shownView.ts';
import { commit, currentDesign, setScenario, shownPosition, showView, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';

interface Props {
  readonly isEditable: boolean;
}

/** The views of the design as tabs above the diagram. An edit renders them again only if it changes a view. */
export function ViewTabs({ isEditable }: Props) {
  const views = useEditor(useShallow(({ history }) => [...viewsOf(history.present)]));
  const incomplete = useEditor(
    useShallow(({ history: { present } }) => viewsOf(present).map((view) => deletedNames(present, view).length > 0)),
  );
  const position = useEditor((state) => state.viewPosition);
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const [strip, tab] = [list.current, list.current?.children[position]];
    if (!strip || !(tab instanceof HTMLElement)) return;
    if (strip.contains(document.activeElement)) tab.focus();
    strip.scrollLeft = Math.min(
      tab.offsetLeft,
      Math.max(strip.scrollLeft, tab.offsetLeft + tab.offsetWidth - strip.clientWidth),
    );
  }, [position]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const next = { ArrowLeft: position - 1, ArrowRight: position + 1, Home: 0, End: -1 }[event.key];
    if (next === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    showView((next + views.length) % views.length);
  };
  const edit = (): void => openDialog({ name: 'view', isNew: false });
  return (
    <div className="flex h-9 shrink-0 items-center border-b border-line bg-surface px-1">
      <div
        ref={list}
        role="tablist"
        aria-label="Views"
        className="relative flex h-full min-w-0 overflow-x-auto [scrollbar-width:thin]"
      >
        {views.map((view, at) => (
          <button
            key={viewName(view)}
            type="button"
            role="tab"
            aria-selected={at === position}
            tabIndex={at === position ? 0 : -1}
            title={view.caption}
            className="flex max-w-56 shrink-0 items-center gap-1.5 border-b-2 border-transparent px-2.5 text-sm font-medium text-muted hover:text-ink focus-visible:-outline-offset-2 aria-selected:border-accent aria-selected:text-ink"
            onClick={() => showView(at)}
            onDoubleClick={isEditable ? edit : undefined}
            onKeyDown={onKeyDown}
          >
            {view.scenario && <Zap aria-hidden="true" size={13} className="shrink-0" />}
            <bdi className="truncate">{viewName(view)}</bdi>
            {incomplete[at] && (
              <TriangleAlert role="img" aria-label="incomplete" size={14} className="shrink-0 text-warn" />
            )}
          </button>
        ))}
      </div>
      {isEditable && (
        <>
          <IconButton icon={Plus} label="Add view…" onClick={() => openDialog({ name: 'view', isNew: true })} />
          <IconButton icon={Pencil} label="Edit view…" onClick={edit} />
          <UnsavedScenario />
        </>
      )}
    </div>
  );
}

/** Shown while the simulation differs from the view's scenario. It is beside the tabs, so that it does not resize the diagram. */
function UnsavedScenario() {
  const isSaved = useEditor(({ history, viewPosition, events }) =>
    isSameValue(events, savedScenario(history.present, viewPosition)),
  );
  if (isSaved) return null;
  const save = (): void =>
    commit('Save the scenario in the view', (design) =>
      patchShownView(design, { scenario: useEditor.getState().events }),
    );
  return (
    <p className="ml-auto flex shrink-0 items-center pl-2 text-xs text-muted">
      <span className="max-xl:sr-only">Unsaved scenario:</span>
      <Button look="word" size="small" onClick={save}>
        Save in view
      </Button>
      <Button
        look="word"
        size="small"
        className="max-sm:hidden"
        onClick={() => setScenario(savedScenario(currentDesign(), shownPosition()))}
      >
        Revert
      </Button>
    </p>
  );
}

/** Below the diagram: the caption of the view, and the deleted elements that it refers to. */
export function ViewNotes({ isEditable }: Props) {
  const { caption } = useShownView();
  const deleted = useEditor(useShallow(({ history: { present } }) => deletedNames(present, shownView(present))));
  if (caption === undefined && deleted.length === 0) return null;
  const forget = (): void =>
    commit('Remove deleted elements from the view', (design) =>
      patchShownView(design, withoutDeleted(design, shownView(design))),
    );
  return (
    <div className="shrink-0 border-t border-line bg-surface px-3 py-1 text-xs">
      {caption !== undefined && (
        <p dir="auto" title={caption} className="line-clamp-2 text-muted">
          {caption}
        </p>
      )}
      {deleted.length > 0 && (
        <p className="text-warn">
          {describeDeleted(deleted, 'view')}{' '}
          {isEditable && (
            <Button look="word" size="small" onClick={forget}>
              Remove from view
            </Button>
          )}
        </p>
      )}
    </div>
  );
}
