import { patchView } from '../../../core/edits/patchView.ts';
import { memberLayoutOf, type Design, type MemberLayout } from '../../../core/model/design.ts';
import type { ElementBase } from '../../../core/model/element.ts';
import { engine } from '../../../engine/editorEngine.ts';
import { commit } from '../../state/store.ts';
import { LabeledSelect } from './LabeledSelect.tsx';

const OPTIONS = { row: 'Side by side', column: 'Stacked' } as const;

/** How the members of a cluster or pool are arranged in the diagram; nothing for other elements. */
export function MemberLayoutField({ design, element }: { readonly design: Design; readonly element: ElementBase }) {
  if (engine.nesting(design).node(element.id)?.hasMembers !== true) return null;
  const layout = memberLayoutOf(design.view, element.id) ?? 'row';
  const choose = (choice: MemberLayout): void =>
    commit(`Set member layout of ${element.name} to ${OPTIONS[choice].toLowerCase()}`, (current) => {
      const { [element.id]: _previous, ...others } = current.view.memberLayouts ?? {};
      return patchView(current, {
        memberLayouts: choice === 'row' ? others : { ...others, [element.id]: choice },
      });
    });
  return (
    <LabeledSelect
      label="Member layout"
      help="Applies to the workbench style."
      value={layout}
      options={OPTIONS}
      onChoose={choose}
    />
  );
}
