import { Maximize2, Minimize2 } from 'lucide-react';
import { Inspector } from '../features/inspector/Inspector.tsx';
import { useShell } from '../state/shellState.ts';
import { IconButton } from '../ui/IconButton.tsx';
import { useWide } from '../ui/useWide.ts';
import { toggleDiagram } from './commands/diagramPanel.ts';
import { Details, type DetailPanel } from './Details.tsx';
import { DotPanel, FailurePanel, FilesPanel, FindingsPanel, ResiliencePanel } from './lazyPanels.tsx';

const PANELS: readonly DetailPanel[] = [
  { id: 'inspector', label: 'Inspector', panel: Inspector },
  { id: 'findings', label: 'Findings', panel: FindingsPanel },
  { id: 'failure', label: 'Simulation', panel: FailurePanel },
  { id: 'resilience', label: 'Resilience', panel: ResiliencePanel },
  { id: 'dot', label: 'DOT', panel: DotPanel },
  { id: 'files', label: 'Files', panel: FilesPanel },
];

/** The panels below the diagram, one at a time. */
export function DetailTabs() {
  return <Details panels={PANELS}>{useWide() && <HeightButton />}</Details>;
}

/** Long files and lists want the whole column; the figure comes back with a second click. */
function HeightButton() {
  const isHidden = useShell((state) => state.isDiagramHidden);
  return (
    <IconButton
      icon={isHidden ? Minimize2 : Maximize2}
      label={isHidden ? 'Restore panel' : 'Maximize panel'}
      onClick={toggleDiagram}
    />
  );
}
