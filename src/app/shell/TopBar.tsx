import {
  CircleHelp,
  Download,
  File,
  FilePlus2,
  FolderOpen,
  History,
  LayoutGrid,
  LayoutTemplate,
  PackageCheck,
  Printer,
  Redo2,
  Save,
  SaveAll,
  Search,
  SlidersHorizontal,
  SquarePen,
  Stamp,
  Table2,
  Undo2,
} from 'lucide-react';
import { MAX_NAME_LENGTH } from '../../core/model/nameLength.ts';
import { fail, succeed } from '../../core/result.ts';
import { templateList } from '../../templates/basic/info.ts';
import { startFromTemplate } from '../commands/startFrom.ts';
import { openFilePicker } from '../features/import/filePicker.ts';
import { RecentFiles } from '../features/import/RecentFiles.tsx';
import { useDraft } from '../features/inspector/useDraft.ts';
import { useSaving } from '../state/saving.ts';
import { openDialog, showStart } from '../state/shellState.ts';
import { commit, currentDesign, redoStep, undoStep, useEditor } from '../state/store.ts';
import {
  chooseContrast,
  chooseDensity,
  chooseTheme,
  useContrastChoice,
  useDensity,
  useThemeChoice,
} from '../state/theme.ts';
import { Button } from '../ui/Button.tsx';
import { IconButton } from '../ui/IconButton.tsx';
import { Menu, MenuChoice, MenuItem } from '../ui/Menu.tsx';
import { chooseSingleKeys, useSingleKeys } from '../ui/singleKeys.ts';
import { testIds } from '../ui/testIds.ts';
import { chooseWheel, useWheelChoice } from '../ui/wheel.ts';
import { pageCommands } from './commands/pageCommands.ts';
import { TopologyThumbnail } from './start/TopologyThumbnail.tsx';
import { useIsStartPage } from './useIsStartPage.ts';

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
  ['scrolls', 'Scroll (Ctrl to zoom)'],
  ['zooms', 'Zoom'],
] as const;

/** Light or dark, how strong, how dense, and what the wheel does; the command list offers the same. */
function PreferencesMenu() {
  return (
    <Menu trigger={<IconButton icon={SlidersHorizontal} label="Preferences" />}>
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

/** Name, undo, templates, files, export, theme and help. */
export function TopBar() {
  const isEditing = !useIsStartPage();
  return (
    <header className="flex min-h-11 flex-wrap items-center gap-x-1 border-b border-line bg-surface px-2 max-lg:py-1 max-xl:gap-x-0.5 max-sm:gap-x-0 max-sm:px-1">
      <img src="./icon.svg" alt="" width={22} height={22} className="ml-1 max-lg:mr-1" />
      <h1 className="mr-2 ml-1 text-sm font-semibold tracking-tight max-lg:sr-only">Quorate</h1>
      <DesignName />
      <UndoButtons />
      <div className="mx-1 h-5 w-px bg-line max-lg:hidden" />
      <DesignsButton />
      {isEditing && <BundleButton className="ml-1 sm:hidden" />}
      <div className="basis-full sm:hidden" />
      <TemplatesMenu />
      <FileMenu />
      {isEditing && (
        <Button
          look="quiet"
          className="max-sm:px-1 max-[24rem]:hidden sm:max-md:hidden"
          title="Edit hosts and addresses"
          onClick={() => openDialog({ name: 'hosts' })}
        >
          <Table2 aria-hidden="true" size={15} className="max-lg:hidden" /> Hosts
        </Button>
      )}
      <Button look="quiet" className="max-sm:px-1" onClick={() => openDialog({ name: 'export' })}>
        <Download aria-hidden="true" size={15} className="max-lg:hidden" /> Export
      </Button>
      {isEditing && <BundleButton className="max-sm:hidden" />}
      <div className="flex-1 sm:max-lg:hidden" />
      <Button look="quiet" className="text-muted max-xl:hidden" onClick={() => openDialog({ name: 'commands' })}>
        <Search aria-hidden="true" size={14} /> Commands <kbd className="font-sans text-xs">Ctrl+K</kbd>
      </Button>
      <IconButton
        icon={Search}
        label="Commands"
        className="xl:hidden"
        onClick={() => openDialog({ name: 'commands' })}
      />
      <PreferencesMenu />
      <IconButton icon={CircleHelp} label="Help and shortcuts" onClick={() => openDialog({ name: 'help' })} />
    </header>
  );
}

/** A phone has it in the first row of the bar, where there is more room. */
function BundleButton({ className }: { readonly className: string }) {
  return (
    <Button
      look="accent"
      aria-label="Download bundle…"
      title="Download bundle…"
      className={className}
      onClick={() => openDialog({ name: 'bundle' })}
    >
      <PackageCheck aria-hidden="true" size={15} className="max-sm:hidden" />
      <span className="max-xl:hidden">Download bundle…</span>
      <span className="sm:max-md:hidden xl:hidden">Bundle</span>
    </Button>
  );
}

function DesignsButton() {
  const isRestoring = useSaving((state) => state.phase === 'restoring');
  return (
    <Button
      look="quiet"
      aria-label="Designs"
      disabled={isRestoring}
      onClick={() => showStart(currentDesign().elements)}
    >
      <LayoutGrid aria-hidden="true" size={15} /> <span className="max-lg:hidden">Designs</span>
    </Button>
  );
}

function UndoButtons() {
  const undo = useEditor((state) => state.history.past.at(-1)?.label);
  const redo = useEditor((state) => state.history.future[0]?.label);
  return (
    <>
      <IconButton
        icon={Undo2}
        label={undo === undefined ? 'Nothing to undo' : `Undo: ${undo}`}
        disabled={undo === undefined}
        data-test={testIds.undo}
        onClick={undoStep}
      />
      <IconButton
        icon={Redo2}
        label={redo === undefined ? 'Nothing to redo' : `Redo: ${redo}`}
        disabled={redo === undefined}
        data-test={testIds.redo}
        onClick={redoStep}
      />
    </>
  );
}

function TemplatesMenu() {
  return (
    <Menu
      wide
      trigger={
        <Button look="quiet" className="max-sm:px-1">
          <LayoutTemplate aria-hidden="true" size={15} className="max-lg:hidden" /> Templates
        </Button>
      }
    >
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

function FileMenu() {
  const run = (id: string): void => pageCommands.find((command) => command.id === id)?.run();
  return (
    <Menu
      trigger={
        <Button look="quiet" className="max-sm:px-1">
          <File aria-hidden="true" size={15} className="max-lg:hidden" /> File
        </Button>
      }
    >
      <MenuItem icon={<FilePlus2 size={15} />} label="New design" onSelect={() => run('new')} />
      <MenuItem
        icon={<FolderOpen size={15} />}
        label="Open a file…"
        hint="A design or a DOT graph"
        keys="Ctrl+O"
        onSelect={openFilePicker}
      />
      <MenuItem icon={<Save size={15} />} label="Save" keys="Ctrl+S" onSelect={() => run('save')} />
      <MenuItem icon={<SaveAll size={15} />} label="Save as…" keys="Ctrl+Shift+S" onSelect={() => run('save-as')} />
      <MenuItem
        icon={<SquarePen size={15} />}
        label="Paste DOT or a design…"
        onSelect={() => openDialog({ name: 'paste' })}
      />
      <MenuItem icon={<Printer size={15} />} label="Print…" hint="Diagram and findings" onSelect={() => run('print')} />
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

/** The title of the design, edited in place. */
function DesignName() {
  const title = useEditor((state) => state.history.present.title);
  const draft = useDraft(title, (text) => {
    if (text.length > MAX_NAME_LENGTH) return fail(`Enter at most ${MAX_NAME_LENGTH} characters.`);
    commit('Rename design', (design) => ({ ...design, title: text }), 'title');
    return succeed(text);
  });
  return (
    <input
      aria-label="Design name"
      value={draft.text}
      placeholder="Untitled design"
      autoComplete="off"
      spellCheck={false}
      maxLength={MAX_NAME_LENGTH}
      onChange={(event) => draft.type(event.target.value)}
      data-live
      onBlur={draft.leave}
      onKeyDown={draft.press}
      className="mr-1 h-8 w-20 min-w-0 flex-[100_1_5rem] lg:max-w-64 rounded-md border border-transparent bg-transparent px-2 text-sm font-medium text-ink placeholder:text-faint hover:border-line focus:border-line-strong max-lg:h-9"
    />
  );
}
