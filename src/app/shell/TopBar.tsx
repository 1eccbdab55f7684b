import {
  CircleHelp,
  Download,
  File,
  LayoutGrid,
  LayoutTemplate,
  PackageCheck,
  Redo2,
  Search,
  SlidersHorizontal,
  Table2,
  Undo2,
} from 'lucide-react';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { fail, succeed } from '#core/result.ts';
import { useDraft } from '../features/inspector/useDraft.ts';
import { useSaving } from '../state/saving.ts';
import { openDialog, showStart } from '../state/shellState.ts';
import { useShownEditor } from '../state/shownEditor.ts';
import { useIsDesignHidden } from '../state/startPage.ts';
import { commit, currentDesign, redoStep, undoStep, useEditor } from '../state/store.ts';
import { Button } from '../ui/Button.tsx';
import { IconButton } from '../ui/IconButton.tsx';
import { labelKeys } from '../ui/keyLabels.ts';
import { testIds } from '../ui/testIds.ts';
import { LazyMenu } from './LazyMenu.tsx';
import { useIsStartPage } from './useIsStartPage.ts';

/** The top bar: design name, undo, templates, files, the Export dialog, theme and help. */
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
      <LazyMenu name="TemplatesMenu">
        <Button look="quiet" className="max-sm:px-1">
          <LayoutTemplate aria-hidden="true" size={15} className="max-lg:hidden" /> Templates
        </Button>
      </LazyMenu>
      <LazyMenu name="FileMenu">
        <Button look="quiet" className="max-sm:px-1">
          <File aria-hidden="true" size={15} className="max-lg:hidden" /> File
        </Button>
      </LazyMenu>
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
        <Search aria-hidden="true" size={14} /> Commands <kbd className="font-sans text-xs">{labelKeys('Ctrl+K')}</kbd>
      </Button>
      <IconButton
        icon={Search}
        label="Commands"
        className="xl:hidden"
        onClick={() => openDialog({ name: 'commands' })}
      />
      <LazyMenu name="PreferencesMenu">
        <IconButton icon={SlidersHorizontal} label="Preferences" />
      </LazyMenu>
      <IconButton icon={CircleHelp} label="Help and shortcuts" onClick={() => openDialog({ name: 'help' })} />
    </header>
  );
}

/** The bundle button. On a phone it is in the first row of the bar, where there is more room. */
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
  const undo = useShownEditor((state) => state.history.past.at(-1)?.label);
  const redo = useShownEditor((state) => state.history.future[0]?.label);
  const isHidden = useIsDesignHidden();
  return (
    <>
      <IconButton
        icon={Undo2}
        label={undo === undefined ? 'Nothing to undo' : `Undo: ${undo}`}
        disabled={isHidden || undo === undefined}
        data-test={testIds.undo}
        onClick={undoStep}
      />
      <IconButton
        icon={Redo2}
        label={redo === undefined ? 'Nothing to redo' : `Redo: ${redo}`}
        disabled={isHidden || redo === undefined}
        data-test={testIds.redo}
        onClick={redoStep}
      />
    </>
  );
}

/** The title of the design, edited in place. */
function DesignName() {
  const title = useEditor((state) => state.history.present.title);
  // A rename would apply to the empty placeholder, which would then stay open instead of the last visit's design.
  const isRestoring = useSaving((state) => state.phase === 'restoring');
  const draft = useDraft(title, (text) => {
    if (text.length > MAX_NAME_LENGTH) return fail(`Enter at most ${MAX_NAME_LENGTH} characters.`);
    commit('Rename design', (design) => ({ ...design, title: text }), 'title');
    return succeed(text);
  });
  return (
    <input
      aria-label="Design name"
      value={draft.text}
      disabled={isRestoring}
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
