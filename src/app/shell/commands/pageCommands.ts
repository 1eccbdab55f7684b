import type { TemplateInfo } from '#templates/template.ts';
import { templateList } from '#templates/basic/info.ts';
import { productionExampleList } from '#templates/production/info.ts';
import type { Command } from '../../commands/command.ts';
import { startFromExample, startFromTemplate, startNew } from '../../commands/startFrom.ts';
import { openFilePicker } from '../../features/import/filePicker.ts';
import { startTour } from '../../features/tour/tour.ts';
import { openDialog, showStart } from '../../state/shellState.ts';
import { unlessHidden } from '../../state/startPage.ts';
import { currentDesign, redoStep, undoStep } from '../../state/store.ts';
import { chooseContrast, chooseDensity, chooseTheme, toggleTheme } from '../../state/theme.ts';
import { chooseSingleKeys } from '../../ui/singleKeys.ts';
import { testIds } from '../../ui/testIds.ts';
import { chooseWheel } from '../../ui/wheel.ts';

const UNDO: readonly Command[] = [
  {
    id: 'undo',
    group: 'Edit',
    label: 'Undo',
    keys: ['Ctrl+Z'],
    whileTyping: 'live',
    isHeld: true,
    run: () => unlessHidden(undoStep),
  },
  {
    id: 'redo',
    group: 'Edit',
    label: 'Redo',
    keys: ['Ctrl+Shift+Z', 'Ctrl+Y'],
    whileTyping: 'live',
    isHeld: true,
    run: () => unlessHidden(redoStep),
  },
];

const FILE: readonly Command[] = [
  { id: 'new', group: 'File', label: 'New design', keys: [], run: startNew },
  {
    id: 'open',
    group: 'File',
    label: 'Open a file…',
    words: 'import DOT restore a backup',
    keys: ['Ctrl+O'],
    whileTyping: true,
    run: openFilePicker,
  },
  {
    id: 'save',
    group: 'File',
    label: 'Save',
    keys: ['Ctrl+S'],
    whileTyping: true,
    run: () => void saveFile('saveInPlace'),
  },
  {
    id: 'save-as',
    group: 'File',
    label: 'Save as…',
    keys: ['Ctrl+Shift+S'],
    whileTyping: true,
    run: () => void saveFile('saveAs'),
  },
  {
    id: 'insert',
    group: 'File',
    label: 'Insert a deployment…',
    words: 'into this design template wizard add DRBD cluster GlusterFS SAN NAS',
    keys: [],
    run: () => openDialog({ name: 'wizard', target: 'open design' }),
  },
  {
    id: 'wizard',
    group: 'File',
    label: 'Create a design with the wizard…',
    keys: [],
    run: () => openDialog({ name: 'wizard', target: 'new design' }),
  },
  {
    id: 'hosts',
    group: 'File',
    label: 'Edit hosts and addresses…',
    words: 'table spreadsheet hostnames subnets renumber',
    keys: [],
    run: () => openDialog({ name: 'hosts' }),
  },
  {
    id: 'import-config',
    group: 'File',
    label: 'Import a running cluster…',
    keys: [],
    run: () => openDialog({ name: 'import-config' }),
  },
  {
    id: 'diff',
    group: 'File',
    label: 'Find differences…',
    words: 'compare drift',
    keys: [],
    run: () => openDialog({ name: 'diff' }),
  },
  { id: 'plan', group: 'File', label: 'Plan change…', keys: [], run: () => openDialog({ name: 'plan' }) },
  {
    id: 'paste',
    group: 'File',
    label: 'Paste text…',
    words: 'import DOT',
    keys: [],
    run: () => openDialog({ name: 'paste' }),
  },
  {
    id: 'export',
    group: 'File',
    label: 'Export…',
    words: 'download diagram image SVG DOT',
    keys: [],
    run: () => openDialog({ name: 'export' }),
  },
  {
    id: 'export-more',
    group: 'File',
    label: 'Export in more formats…',
    words:
      'download image PNG draw.io drawio reST Markdown AsciiDoc embed code placed DOT design file transparent background legend',
    keys: [],
    run: () => openDialog({ name: 'export', at: 'more' }),
  },
  {
    id: 'export-figures',
    group: 'File',
    label: 'Export all figures',
    words: 'download views zip Markdown reST Sphinx',
    keys: [],
    run: () => void import('../../features/export/downloadFigures.ts').then(({ downloadFigures }) => downloadFigures()),
  },
  {
    id: 'bundle',
    group: 'File',
    label: 'Download bundle…',
    words: 'zip configuration files',
    keys: [],
    run: () => openDialog({ name: 'bundle' }),
  },
  {
    id: 'link',
    group: 'File',
    label: 'Copy link…',
    words: 'share send address',
    keys: [],
    run: () => openDialog({ name: 'export', at: 'link' }),
  },
  {
    id: 'compare',
    group: 'File',
    label: 'Compare designs…',
    words: 'comparison alternatives options resilience availability downtime',
    keys: [],
    run: () => openDialog({ name: 'compare' }),
  },
  {
    id: 'document',
    group: 'File',
    label: 'Design document…',
    words: 'Word HTML Markdown reST review report',
    keys: [],
    run: () => openDialog({ name: 'document' }),
  },
  {
    id: 'print',
    group: 'File',
    label: 'Print…',
    words: 'PDF paper diagram findings',
    keys: ['Ctrl+P'],
    whileTyping: true,
    run: () => openDialog({ name: 'document', prints: true }),
  },
  {
    id: 'designs',
    group: 'File',
    label: 'Designs',
    words: 'library start page templates',
    keys: [],
    run: () => showStart(currentDesign().elements),
  },
  {
    id: 'versions',
    group: 'File',
    label: 'Version history…',
    words: 'earlier versions restore',
    keys: [],
    run: () => openDialog({ name: 'versions' }),
  },
  {
    id: 'back-up',
    group: 'File',
    label: 'Back up all designs',
    words: 'download all designs',
    keys: [],
    run: () => void backUp(),
  },
];

/** One command for each template and gallery example. */
const START: readonly Command[] = [
  ...templateList.map((about) => startCommand(about, startFromTemplate)),
  ...productionExampleList.map((about) => startCommand(about, startFromExample)),
];

const LOOK: readonly Command[] = [
  { id: 'theme-turn', group: 'View', label: 'Toggle light or dark theme', keys: ['Alt+Shift+D'], run: toggleTheme },
  { id: 'theme-light', group: 'View', label: 'Light theme', keys: [], run: () => chooseTheme('light') },
  { id: 'theme-dark', group: 'View', label: 'Dark theme', keys: [], run: () => chooseTheme('dark') },
  { id: 'theme-system', group: 'View', label: 'System theme', keys: [], run: () => chooseTheme('system') },
  { id: 'contrast-more', group: 'View', label: 'High contrast', keys: [], run: () => chooseContrast('more') },
  { id: 'contrast-normal', group: 'View', label: 'Normal contrast', keys: [], run: () => chooseContrast('normal') },
  {
    id: 'contrast-system',
    group: 'View',
    label: 'System contrast',
    keys: [],
    run: () => chooseContrast('system'),
  },
];

const PREFERENCES: readonly Command[] = [
  {
    id: 'density-dense',
    group: 'View',
    label: 'Compact',
    words: 'density dense',
    keys: [],
    run: () => chooseDensity('dense'),
  },
  {
    id: 'density-roomy',
    group: 'View',
    label: 'Comfortable',
    words: 'density space',
    keys: [],
    run: () => chooseDensity('roomy'),
  },
  {
    id: 'wheel-scrolls',
    group: 'View',
    label: 'Scroll with the mouse wheel',
    keys: [],
    run: () => chooseWheel('scrolls'),
  },
  { id: 'wheel-zooms', group: 'View', label: 'Zoom with the mouse wheel', keys: [], run: () => chooseWheel('zooms') },
  {
    id: 'single-keys-on',
    group: 'View',
    label: 'Enable single-key shortcuts',
    keys: [],
    run: () => chooseSingleKeys('on'),
  },
  {
    id: 'single-keys-off',
    group: 'View',
    label: 'Disable single-key shortcuts',
    keys: [],
    run: () => chooseSingleKeys('off'),
  },
];

const HELP: readonly Command[] = [
  {
    id: 'commands',
    group: 'Help',
    label: 'All commands…',
    keys: ['Ctrl+K', 'Ctrl+Shift+P'],
    whileTyping: true,
    run: () => openDialog({ name: 'commands' }),
  },
  {
    id: 'search',
    group: 'Help',
    label: 'Search elements, commands or file contents',
    keys: ['/', 'Ctrl+F', 'Ctrl+/'],
    whileTyping: true,
    run: searchHere,
  },
  {
    id: 'tour',
    group: 'Help',
    label: 'Take the tour',
    words: 'introduction first steps',
    keys: [],
    run: () => void startTour(),
  },
  { id: 'help', group: 'Help', label: 'Help and shortcuts', keys: ['?'], run: () => openDialog({ name: 'help' }) },
];

/** The commands that are available everywhere, including the start page. */
export const pageCommands: readonly Command[] = [...UNDO, ...FILE, ...START, ...LOOK, ...PREFERENCES, ...HELP];

function startCommand({ id, title, summary }: TemplateInfo, start: (id: string) => Promise<void>): Command {
  return {
    id: `template-${id}`,
    group: 'Start from',
    label: title,
    words: summary,
    keys: [],
    run: () => void start(id),
  };
}

async function backUp(): Promise<void> {
  const { backUpEverything } = await import('../../features/saved-designs/backUp.ts');
  await backUpEverything();
}

/** Loads the file writer on demand, and saves. */
async function saveFile(how: 'saveInPlace' | 'saveAs'): Promise<void> {
  const ways = await import('../../commands/saveInPlace.ts');
  await ways[how]();
}

/** Searches what the user is working on: the files of the bundle while they have the focus, or else elements and commands. */
function searchHere(): void {
  const details = document.activeElement?.closest(`[data-test="${testIds.details}"]`);
  const box = details?.querySelector<HTMLElement>(`[data-test="${testIds.fileSearch}"]`);
  if (box) box.focus();
  else openDialog({ name: 'commands' });
}
