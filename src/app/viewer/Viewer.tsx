import { SquareArrowOutUpRight } from 'lucide-react';
import { useEffect, useLayoutEffect } from 'react';
import { shownTitle } from '#core/model/design.ts';
import { Notices } from '../components/Notices.tsx';
import { DiagramPane } from '../features/diagram/DiagramPane.tsx';
import { Announcer } from '../features/findings/Announcer.tsx';
import { FindingsPanel } from '../features/findings/FindingsPanel.tsx';
import { viewQuery } from '../features/links/linkedView.ts';
import { FailurePanel } from '../features/simulation/FailurePanel.tsx';
import { Details, type DetailPanel } from '../shell/Details.tsx';
import { Dialogs } from '../shell/Dialogs.tsx';
import { startChecking } from '../state/findings/checkedAnalysis.ts';
import { useShell } from '../state/shellState.ts';
import { useEditor } from '../state/store.ts';
import { useContrast, useTheme } from '../state/theme.ts';
import { testIds } from '../ui/testIds.ts';

const PANELS: readonly DetailPanel[] = [
  { id: 'findings', label: 'Findings', panel: FindingsPanel },
  { id: 'failure', label: 'Simulation', panel: FailurePanel },
];

/** A read-only view of a design: its diagram, findings and failure simulation. Nothing is saved. */
export function Viewer({ isDiagramOnly }: { readonly isDiagramOnly: boolean }) {
  useEffect(startChecking, []);
  const theme = useTheme();
  const contrast = useContrast();
  const tab = useShell((state) => state.detailTab);
  return (
    <div className="grid h-full grid-cols-[minmax(0,1fr)] grid-rows-[auto_minmax(0,1fr)_auto]">
      <ViewerHead />
      <main
        className={`grid min-h-0 ${isDiagramOnly ? '' : 'max-lg:grid-rows-[minmax(0,1fr)_minmax(0,1fr)] lg:grid-cols-[minmax(0,1fr)_26rem]'}`}
      >
        <section aria-label="Diagram" data-test={testIds.diagram} className="min-h-0 min-w-0 bg-surface">
          <DiagramPane theme={theme} contrast={contrast} />
        </section>
        {!isDiagramOnly && (
          <div className="min-h-0 min-w-0 border-line max-lg:border-t lg:border-l">
            <Details panels={PANELS} tab={tab} />
          </div>
        )}
      </main>
      <Announcer />
      <Dialogs />
      <Notices />
    </div>
  );
}

function ViewerHead() {
  const design = useEditor((state) => state.history.present);
  const title = shownTitle(design);
  const position = useEditor((state) => state.viewPosition);
  // The address follows the view, for a reload.
  useEffect(() => {
    const others = location.search
      .slice(1)
      .split('&')
      .filter((part) => !/^$|^view=/.test(part));
    history.replaceState(history.state, '', location.pathname + viewQuery(position, ...others) + location.hash);
  }, [position]);
  useLayoutEffect(() => {
    document.title = `${title} – Quorate`;
  }, [title]);
  return (
    <header className="flex min-h-11 items-center gap-2 border-b border-line bg-surface px-3">
      <img src="./icon.svg" alt="" width={20} height={20} />
      <h1 className="min-w-0 flex-1 truncate text-sm font-semibold">
        <bdi>{title}</bdi>
      </h1>
      <a
        href={`./${viewQuery(position)}${location.hash}`}
        target="_blank"
        rel="noopener"
        className="inline-flex min-h-7 shrink-0 items-center gap-1.5 rounded-md border border-line px-2.5 py-1 text-sm font-medium hover:bg-hover max-lg:min-h-9"
      >
        <SquareArrowOutUpRight aria-hidden="true" size={14} /> Open in Quorate
      </a>
    </header>
  );
}
