import { memo, useLayoutEffect, useRef } from 'react';
import { selectedLine } from '../../state/selectedLine.ts';
import { useEditor } from '../../state/store.ts';
import { showCurrentState, useShownState, type ShownState } from '../../state/useShownState.ts';
import { testIds } from '../../ui/testIds.ts';
import { DesignPage } from './DesignPage.tsx';
import { ElementPage } from './ElementPage.tsx';
import { LinePage } from './LinePage.tsx';
import { MultiSelection } from './MultiSelection.tsx';

/** While one of these has the focus, the inspector does not wait for the diagram. The buttons of actions are not among them. */
const CONTROLS = `[data-test="${testIds.inspector}"] :not([data-actions] *)`;

/** Shows what is selected: the design itself, one element, or several. */
export function Inspector() {
  const shown = useShownState(CONTROLS);
  // Until the inspector has followed the selection, its controls are about to be replaced.
  const isOutdated = useEditor((state) => state.selection !== shown.selection);
  const page = useRef<HTMLDivElement>(null);
  const [firstId] = shown.selection;
  // Scroll to the top when another element is selected.
  useLayoutEffect(() => {
    page.current?.parentElement?.scrollTo(0, 0);
  }, [firstId]);
  return (
    <div
      ref={page}
      aria-disabled={isOutdated || undefined}
      data-test={testIds.inspector}
      // Safari does not focus a clicked checkbox, which would show its old value until the inspector follows.
      onChange={({ target }) => target === document.activeElement || showCurrentState()}
      // A page with `data-split` scrolls its form above its actions, if the window has room for both.
      className="@container flex max-w-4xl flex-col p-3 [@media(min-height:36rem)]:has-data-split:h-full"
    >
      <InspectorPage {...shown} />
    </div>
  );
}

const InspectorPage = memo(function InspectorPage({ analysis, selection }: ShownState) {
  const elements = selection.flatMap((id) => analysis.index.get(id) ?? []);
  const [only] = elements;
  const line = useEditor(selectedLine);
  if (only === undefined && line) return <LinePage design={analysis.design} line={line} />;
  if (only === undefined) return <DesignPage index={analysis.index} />;
  if (elements.length === 1) return <ElementPage key={only.id} element={only} analysis={analysis} />;
  return <MultiSelection elements={elements} index={analysis.index} />;
});
