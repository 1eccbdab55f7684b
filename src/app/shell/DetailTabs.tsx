import { ChevronDown, Maximize2, Minimize2 } from 'lucide-react';
import { Inspector } from '../features/inspector/Inspector.tsx';
import { setDrawer, toggleDrawerMaximized, useShell } from '../state/shellState.ts';
import { IconButton } from '../ui/IconButton.tsx';
import { Details, type DetailPanel } from './Details.tsx';
import { DotPanel, FailurePanel, FilesPanel, FindingsPanel, ResiliencePanel } from './lazyPanels.tsx';

const DRAWER_PANELS: readonly DetailPanel[] = [
  { id: 'findings', label: 'Findings', panel: FindingsPanel },
  { id: 'failure', label: 'Simulation', panel: FailurePanel },
  { id: 'resilience', label: 'Resilience', panel: ResiliencePanel },
  { id: 'dot', label: 'DOT', panel: DotPanel },
  { id: 'files', label: 'Files', panel: FilesPanel },
];

const ALL_PANELS: readonly DetailPanel[] = [
  { id: 'inspector', label: 'Inspector', panel: Inspector },
  ...DRAWER_PANELS,
];

/** The inspector and the other panels as tabs, for narrow screens. */
export function DetailTabs() {
  return <Details panels={ALL_PANELS} tab={useShell((state) => state.detailTab)} />;
}

/** The panels below the diagram. While the drawer is closed, only its tabs are shown. */
export function Drawer() {
  const drawer = useShell((state) => state.drawer);
  const tab = useShell((state) => state.drawerTab);
  const [isClosed, isMaximized] = [drawer === 'closed', drawer === 'maximized'];
  return (
    <Details panels={DRAWER_PANELS} tab={isClosed ? undefined : tab}>
      {!isClosed && (
        <>
          <IconButton
            icon={isMaximized ? Minimize2 : Maximize2}
            label={isMaximized ? 'Restore panel' : 'Maximize panel'}
            onClick={toggleDrawerMaximized}
          />
          <IconButton icon={ChevronDown} label="Close panel" onClick={closeDrawer} />
        </>
      )}
    </Details>
  );
}

/** Closes the drawer, and leaves the focus on the tab that opens it again. */
function closeDrawer(): void {
  document.querySelector<HTMLElement>('[role="tablist"][aria-label="Details"] [aria-selected="true"]')?.focus();
  setDrawer('closed');
}
