import { patchView } from '../../../core/edits/patchView.ts';
import type { Design, MemberLayout } from '../../../core/model/design.ts';
import type { ElementBase } from '../../../core/model/element.ts';
import { engine } from '../../../engine/editorEngine.ts';
import { commit } from '../../state/store.ts';
import { LabeledSelect } from './LabeledSelect.tsx';

const OPTIONS = { automatic: 'Automatic', row: 'Side by side', column: 'Stacked' } as const;

/** How the members of a cluster or pool are arranged in the diagram; nothing for other elements. */
export function MemberLayoutField({ design, element }: { readonly design: Design; readonly element: ElementBase }) {
  const layout = engine.canvas(design).node(element.id)?.memberLayout;
  if (layout === undefined) return null;
  const choose = (choice: MemberLayout | 'automatic'): void =>
    commit(`Set member layout of ${element.name} to ${OPTIONS[choice].toLowerCase()}`, (current) => {
      const { [element.id]: _previous, ...others } = current.view.memberLayouts ?? {};
      return patchView(current, {
        memberLayouts: choice === 'automatic' ? others : { ...others, [element.id]: choice },
      });
    });
  return (
    <LabeledSelect
      label="Member layout"
      help="How the diagram arranges the members."
      value={layout}
      options={OPTIONS}
      onChoose={choose}
    />
  );
}
