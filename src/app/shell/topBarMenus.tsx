import {
  Diff,
  FilePlus2,
  Columns2,
  FileText,
  FolderOpen,
  History,
  Import,
  ListOrdered,
  Printer,
  Save,
  SaveAll,
  SquarePen,
  Stamp,
} from 'lucide-react';
import { templateList } from '#templates/basic/info.ts';
import { startFromTemplate } from '../commands/startFrom.ts';
import { openFilePicker } from '../features/import/filePicker.ts';
import { RecentFiles } from '../features/import/RecentFiles.tsx';
import { openDialog } from '../state/shellState.ts';
import {
  chooseContrast,
  chooseDensity,
  chooseTheme,
  useContrastChoice,
  useDensity,
  useThemeChoice,
} from '../state/theme.ts';
import { Menu, MenuChoice, MenuItem, type MenuOpener } from '../ui/Menu.tsx';
import { labelKeys } from '../ui/keyLabels.ts';
import { chooseSingleKeys, useSingleKeys } from '../ui/singleKeys.ts';
import { chooseWheel, useWheelChoice } from '../ui/wheel.ts';
import { pageCommands } from './commands/pageCommands.ts';
import { TopologyThumbnail } from './start/TopologyThumbnail.tsx';

const THEMES = [
  ['system', 'System default'],
  ['light', 'Light'],
  ['dark', 'Dark'],
] as const;
const CONTRASTS = [
  ['system', 'System default'],
  ['normal', 'Normal contrast'],
  ['more', 'High contrast'],
] as const;
const DENSITIES = [
  ['dense', 'Compact'],
  ['roomy', 'Comfortable'],
] as const;
const SINGLE_KEYS = [
  ['on', 'Enabled (S, D, F, H, 1, …)'],
  ['off', 'Disabled'],
] as const;
const WHEEL = [
  ['scrolls', labelKeys('Scroll (Ctrl to zoom)')],
  ['zooms', 'Zoom'],
] as const;

/** The menu for theme, contrast, density and wheel behavior. The command list has the same settings. */
export function PreferencesMenu(menu: MenuOpener) {
  return (
    <Menu {...menu}>
      <MenuChoice label="Theme" choices={THEMES} chosen={useThemeChoice()} onChoose={chooseTheme} />
      <MenuChoice label="Contrast" choices={CONTRASTS} chosen={useContrastChoice()} onChoose={chooseContrast} />
      <MenuChoice label="Density" choices={DENSITIES} chosen={useDensity()} onChoose={chooseDensity} />
      <MenuChoice label="Mouse wheel" choices={WHEEL} chosen={useWheelChoice()} onChoose={chooseWheel} />
      <MenuChoice
        label="Single-key shortcuts"
        choices={SINGLE_KEYS}
        chosen={useSingleKeys()}
        onChoose={chooseSingleKeys}
      />
    </Menu>
  );
}

export function TemplatesMenu(menu: MenuOpener) {
  return (
    <Menu wide {...menu}>
      {templateList.map((template) => (
        <MenuItem
          key={template.id}
          icon={
            <span className="block w-20 rounded border border-line bg-surface">
              <TopologyThumbnail templateId={template.id} />
            </span>
          }
          label={template.title}
          hint={template.summary}
          onSelect={() => void startFromTemplate(template.id)}
        />
      ))}
      <MenuItem
        icon={<Stamp size={15} />}
        label="Insert into this design…"
        hint="Add a customized cluster or volume to the current design"
        onSelect={() => openDialog({ name: 'wizard', target: 'open design' })}
      />
    </Menu>
  );
}

export function FileMenu(menu: MenuOpener) {
  const run = (id: string): void => pageCommands.find((command) => command.id === id)?.run();
  return (
    <Menu {...menu}>
      <MenuItem icon={<FilePlus2 size={15} />} label="New design" onSelect={() => run('new')} />
      <MenuItem
        icon={<FolderOpen size={15} />}
        label="Open a file…"
        hint="A design, configuration or a DOT graph"
        keys={['Ctrl+O']}
        onSelect={openFilePicker}
      />
      <MenuItem icon={<Save size={15} />} label="Save" keys={['Ctrl+S']} onSelect={() => run('save')} />
      <MenuItem icon={<SaveAll size={15} />} label="Save as…" keys={['Ctrl+Shift+S']} onSelect={() => run('save-as')} />
      <MenuItem icon={<SquarePen size={15} />} label="Paste text…" onSelect={() => openDialog({ name: 'paste' })} />
      <MenuItem icon={<Import size={15} />} label="Import a running cluster…" onSelect={() => run('import-config')} />
      <MenuItem
        icon={<Diff size={15} />}
        label="Find differences…"
        hint="From a design or configuration"
        onSelect={() => run('diff')}
      />
      <MenuItem
        icon={<ListOrdered size={15} />}
        label="Plan change…"
        hint="For a running cluster"
        onSelect={() => run('plan')}
      />
      <MenuItem
        icon={<Columns2 size={15} />}
        label="Compare designs…"
        hint="Downtime, capacity and hardware"
        onSelect={() => run('compare')}
      />
      <MenuItem
        icon={<FileText size={15} />}
        label="Design document…"
        hint="Word, HTML, Markdown or reST"
        onSelect={() => run('document')}
      />
      <MenuItem
        icon={<Printer size={15} />}
        label="Print…"
        hint="The design document"
        keys={['Ctrl+P']}
        onSelect={() => run('print')}
      />
      <MenuItem
        icon={<History size={15} />}
        label="Version history…"
        hint="Saved automatically in this browser"
        onSelect={() => openDialog({ name: 'versions' })}
      />
      <RecentFiles />
    </Menu>
  );
}
