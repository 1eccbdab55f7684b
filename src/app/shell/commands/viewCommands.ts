import { LOOK_NAMES, LOOK_TITLES } from '#core/model/look.ts';
import { STYLE_NAMES, STYLES } from '#core/model/views.ts';
import { describePreset, LAYER_PRESETS, PRESET_NAMES } from '#diagram/model/layerPresets.ts';
import { autoArrange } from '../../commands/arrangeBoxes.ts';
import type { Command } from '../../commands/command.ts';
import { showPreset } from '../../commands/showLayers.ts';
import { stepFinding } from '../../commands/stepFinding.ts';
import { toggleFullScreen } from '../../features/diagram/fullScreen.ts';
import { setDiagramStyle, setLook } from '../../state/diagramStyle.ts';
import { findImprovements } from '../../state/improving.ts';
import {
  openDialog,
  showEditingPane,
  showTab,
  toggleDrawerMaximized,
  toggleDrawer,
  type DetailTab,
} from '../../state/shellState.ts';
import { useEditor } from '../../state/store.ts';
import { setTool } from '../../state/tool.ts';
import { showCurrentState } from '../../state/useShownState.ts';
import { isDestructive } from '../../ui/isDestructive.ts';
import { activeView } from '../../ui/imageView.ts';
import { testIds } from '../../ui/testIds.ts';
import { isWide } from '../../ui/useWide.ts';
import { paneCommands } from './paneCommands.ts';

const TABS: readonly (readonly [DetailTab, string])[] = [
  ['inspector', 'Inspector'],
  ['findings', 'Findings'],
  ['failure', 'Simulation'],
  ['resilience', 'Resilience'],
  ['dot', 'DOT'],
  ['files', 'Files'],
];

export const viewCommands: readonly Command[] = [
  {
    id: 'next-finding',
    group: 'View',
    label: 'Next finding',
    keys: ['F8', 'Alt+J'],
    whileTyping: true,
    isHeld: true,
    run: () => stepFinding(1),
  },
  {
    id: 'previous-finding',
    group: 'View',
    label: 'Previous finding',
    keys: ['Shift+F8', 'Alt+Shift+J'],
    whileTyping: true,
    isHeld: true,
    run: () => stepFinding(-1),
  },
  ...TABS.map(([tab, word]): Command => ({
    id: `tab-${tab}`,
    group: 'View',
    label: `Show ${word}`,
    ...(tab === 'files' ? { words: 'bundle configuration zip' } : {}),
    keys: [],
    run: () => goToTab(tab),
  })),
  {
    id: 'find-improvements',
    group: 'Simulation',
    label: 'Find improvements…',
    words: 'improve resilience goal availability downtime',
    keys: [],
    run: findImprovements,
  },
  {
    id: 'words',
    group: 'View',
    label: 'Describe topology…',
    words: 'description words text narrative sentences screen reader',
    keys: [],
    run: () => openDialog({ name: 'words' }),
  },
  {
    id: 'inspect',
    group: 'View',
    label: 'Edit properties of the selected element',
    words: 'fields inspector',
    keys: ['Alt+Enter'],
    run: inspectSelected,
  },
  { id: 'zoom-in', group: 'View', label: 'Zoom in', keys: ['+'], isHeld: true, run: () => activeView()?.zoomIn() },
  { id: 'zoom-out', group: 'View', label: 'Zoom out', keys: ['-'], isHeld: true, run: () => activeView()?.zoomOut() },
  {
    id: 'zoom-actual',
    group: 'View',
    label: 'Zoom to 100%',
    keys: ['Shift+0', '0'],
    run: () => activeView()?.zoomToActualSize(),
  },
  {
    id: 'fit-all',
    group: 'View',
    label: 'Zoom to fit',
    words: 'fit diagram whole all',
    keys: ['Shift+1', '1', 'Ctrl+Shift+H'],
    run: () => activeView()?.fitAll(),
  },
  {
    id: 'fit-selection',
    group: 'View',
    label: 'Zoom to selection',
    words: 'diagram fit',
    keys: ['Shift+2', '2'],
    run: () => activeView()?.fit(useEditor.getState().selection),
  },
  {
    id: 'add-view',
    group: 'View',
    label: 'Add view…',
    words: 'new save named figure tab duplicate',
    keys: [],
    run: () => openDialog({ name: 'view', isNew: true }),
  },
  {
    id: 'edit-view',
    group: 'View',
    label: 'Edit view…',
    words: 'caption figure tab',
    keys: [],
    run: () => openDialog({ name: 'view', isNew: false }),
  },
  {
    id: 'auto-arrange',
    group: 'View',
    label: 'Auto-arrange',
    words: 'diagram layout order rows reset',
    keys: [],
    run: autoArrange,
  },
  {
    id: 'tool-hand',
    group: 'View',
    label: 'Pan tool: drag to move the view',
    words: 'hand',
    keys: ['Alt+Shift+H'],
    run: () => setTool('hand'),
  },
  {
    id: 'tool-several',
    group: 'View',
    label: 'Multi-select tool: click or tap to add elements',
    words: 'multiple marquee tool',
    keys: [],
    run: () => setTool('several'),
  },
  {
    id: 'tool-select',
    group: 'View',
    label: 'Select tool: drag to select and move elements',
    words: 'pointer tool',
    keys: ['Alt+Shift+V'],
    run: () => setTool('select'),
  },
  ...STYLES.map((style): Command => ({
    id: `style-${style}`,
    group: 'View',
    label: `Diagram style: ${STYLE_NAMES[style]}`,
    words: style === 'docs' ? 'live dot picture' : 'arranged',
    keys: [],
    run: () => setDiagramStyle(style),
  })),
  {
    id: 'look',
    group: 'View',
    label: 'Change the look…',
    words: 'font colors shapes wording labels company house corporate brand theme style dot',
    keys: [],
    run: () => openDialog({ name: 'look' }),
  },
  ...LOOK_NAMES.map((look): Command => ({
    id: `look-${look}`,
    group: 'View',
    label: `Graphviz look: ${LOOK_TITLES[look]}`,
    words: 'diagram style colors shapes',
    keys: [],
    run: () => setLook(look),
  })),
  ...PRESET_NAMES.map((view): Command => ({
    id: `view-${view}`,
    group: 'View',
    label: `Diagram: ${LAYER_PRESETS[view].title}`,
    words: `show layers ${describePreset(view)}`,
    keys: [],
    run: () => showPreset(view),
  })),
  {
    id: 'toggle-diagram',
    group: 'View',
    label: 'Show or hide the diagram',
    words: 'enlarge maximize panel details files height',
    keys: [],
    run: () => (isWide() ? toggleDrawerMaximized() : showEditingPane('diagram')),
  },
  {
    id: 'toggle-panel',
    group: 'View',
    label: 'Open or close the panel',
    words: 'drawer details tabs',
    keys: [],
    run: () => (isWide() ? toggleDrawer() : showEditingPane('diagram')),
  },
  ...paneCommands,
  {
    id: 'full-screen',
    group: 'View',
    label: 'Toggle full-screen diagram',
    words: 'present fullscreen',
    keys: ['Alt+Shift+F'],
    keysWork: 'on elements',
    run: presentDiagram,
  },
];

/** Shows the diagram in full screen. Its pane is brought to the front first, because a hidden pane cannot go full screen. */
function presentDiagram(): void {
  showEditingPane('diagram');
  requestAnimationFrame(() => void toggleFullScreen());
}

/** Shows a tab and moves the focus to it, as soon as it is drawn. */
function goToTab(tab: DetailTab): void {
  if (tab === 'inspector' && isWide()) return inspectSelected();
  showTab(tab);
  requestAnimationFrame(focusTab);
}

/** Shows the inspector and focuses its first field, or a button if the selected elements have different types and so no fields. */
function inspectSelected(): void {
  showTab('inspector');
  requestAnimationFrame(() => {
    showCurrentState();
    const inspector = document.querySelector(`[data-test="${testIds.inspector}"]`);
    const [first] = [':is(input, select, textarea):enabled', 'button:enabled'].flatMap((selector) =>
      [...(inspector?.querySelectorAll<HTMLElement>(selector) ?? [])].filter((one) => !isDestructive(one)),
    );
    first?.closest('details')?.setAttribute('open', '');
    if (first) first.focus();
    else focusTab();
  });
}

function focusTab(): void {
  document.querySelector<HTMLElement>('[role="tablist"][aria-label="Details"] [aria-selected="true"]')?.focus();
}
