import { ChevronRight, EyeOff } from 'lucide-react';
import { memo, type KeyboardEvent, type MouseEvent } from 'react';
import { shallow } from 'zustand/shallow';
import { appearanceAt } from '#core/model/appearance.ts';
import { viewAt } from '#core/model/views.ts';
import { useEditor } from '../../state/store.ts';
import { engine } from '#engine/editorEngine.ts';
import { focusRow } from '../../commands/focusRow.ts';
import type { OutlineRow } from '../../commands/outlineRows.ts';
import { RenameBox } from '../../components/RenameBox.tsx';
import { findingLabels, stateLabels, type ElementState } from '../../state/elementState.ts';
import { startRenaming, useElementUi } from '../../state/elementUi.ts';
import { findingsWithin, ownFindings, useFindingCount } from '../../state/findings/findingCounts.ts';
import { ElementIcon } from '../../ui/ElementIcon.tsx';
import { outlineTestId } from '../../ui/testIds.ts';
import { FindingsBadge } from '../findings/FindingsBadge.tsx';

interface Props {
  readonly row: OutlineRow;
  readonly state: ElementState;
  readonly icon: string;
  readonly isSelected: boolean;
  readonly isTabStop: boolean;
  // The callbacks must be stable, so that unchanged rows are not rendered again.
  readonly onToggle: (row: OutlineRow) => void;
  readonly onPick: (event: MouseEvent, row: OutlineRow) => void;
  readonly onKey: (event: KeyboardEvent<HTMLElement>) => void;
  readonly onMenu: (event: MouseEvent, row: OutlineRow) => void;
}

/** A row of the outline: the element's icon, name, type and state. */
export const OutlineRowView = memo(function OutlineRowView({
  row,
  state,
  icon,
  isSelected,
  isTabStop,
  onToggle,
  onPick,
  onKey,
  onMenu,
}: Props) {
  const { element } = row;
  // A collapsed row includes the findings of its descendants.
  const findings = useFindingCount(row.isOpen === false ? findingsWithin : ownFindings, element.id);
  const isRenaming = useElementUi(({ renaming }) => renaming?.elementId === element.id && renaming.place === 'outline');
  const isHidden = useEditor(
    ({ history, viewPosition }) => appearanceAt(viewAt(history.present, viewPosition).appearance, element.id)?.hidden,
  );
  const type = engine.catalog.get(element.type)?.label ?? element.type;
  return (
    <div
      role="treeitem"
      // The visible text comes first, for voice control.
      aria-label={[
        row.name,
        ...stateLabels(state).filter(isShown),
        type,
        ...(isHidden ? ['hidden in this view'] : []),
        ...stateLabels(state).filter((word) => !isShown(word)),
        ...findingLabels(findings?.count),
      ].join(', ')}
      aria-level={row.level}
      aria-posinset={row.place}
      aria-setsize={row.siblings}
      aria-selected={isSelected}
      aria-expanded={row.isOpen}
      tabIndex={isTabStop ? 0 : -1}
      data-test={outlineTestId(element.id)}
      data-element={element.id}
      onClick={(event) => onPick(event, row)}
      onKeyDown={onKey}
      onDoubleClick={() => startRenaming(element.id, 'outline')}
      onContextMenu={(event) => onMenu(event, row)}
      style={{ paddingInlineStart: `${(row.level - 1) * 10}px` }}
      className={`flex min-h-7 cursor-default items-center gap-1 rounded-md pr-1 text-sm focus-visible:-outline-offset-2 max-lg:min-h-11 ${isSelected ? 'bg-accent-soft' : 'hover:bg-hover'}`}
    >
      <span
        aria-hidden="true"
        onClick={(event) => {
          event.stopPropagation();
          onToggle(row);
        }}
        className={`grid size-4 shrink-0 place-items-center text-faint pointer-coarse:-mr-1.5 pointer-coarse:-ml-3.5 pointer-coarse:size-11 ${row.isOpen === undefined ? 'invisible' : ''}`}
      >
        {row.isOpen !== undefined && (
          <ChevronRight size={13} className={`transition-transform ${row.isOpen ? 'rotate-90' : ''}`} />
        )}
      </span>
      <ElementIcon name={icon} className="text-muted" />
      {isRenaming ? (
        <RenameBox element={element} onDone={() => focusRow(element.id)} />
      ) : (
        <>
          <span title={`${row.name} (${type})`} className="min-w-8 truncate">
            {row.name}
          </span>
          {isHidden && <EyeOff aria-hidden="true" size={13} className="shrink-0 text-faint" />}
          <RowState state={state} />
          <FindingsBadge elementId={element.id} findings={findings} />
        </>
      )}
    </div>
  );
}, isSameRow);

/** Compares by value, because rows are recreated on each render. */
function isSameRow(before: Props, after: Props): boolean {
  const [a, b] = [before.row, after.row];
  return (
    shallow(before.state, after.state) &&
    before.icon === after.icon &&
    before.isSelected === after.isSelected &&
    before.isTabStop === after.isTabStop &&
    a.element === b.element &&
    a.isOpen === b.isOpen &&
    a.level === b.level &&
    a.place === b.place &&
    a.siblings === b.siblings
  );
}

const isShown = (word: string): boolean => word !== 'readable and writable';

function RowState({ state }: { readonly state: ElementState }) {
  const words = stateLabels(state).filter(isShown);
  const isBad = state.trouble !== undefined || state.access === 'none';
  return (
    <span aria-hidden="true" className="flex min-w-0 flex-1 items-center justify-end text-xs">
      {words.length > 0 && (
        <span title={words.join(', ')} className={`truncate ${isBad ? 'text-bad' : 'text-faint'}`}>
          {words.join(', ')}
        </span>
      )}
    </span>
  );
}
