import { lazyWithPreload } from '../components/lazyWithPreload.tsx';
import { closeDialog, useShell } from '../state/shellState.ts';

const ImportDialog = lazyWithPreload(() =>
  import('../features/import/ImportDialog.tsx').then((module) => module.ImportDialog),
);
const CorruptDesignDialog = lazyWithPreload(() =>
  import('../features/import/CorruptDesignDialog.tsx').then((module) => module.CorruptDesignDialog),
);
const OpenDialog = lazyWithPreload(() =>
  import('../features/import/OpenDialog.tsx').then((module) => module.OpenDialog),
);
const ConfigPreviewDialog = lazyWithPreload(() =>
  import('../features/import/ConfigPreviewDialog.tsx').then((module) => module.ConfigPreviewDialog),
);
const WizardDialog = lazyWithPreload(() =>
  import('../features/wizards/WizardDialog.tsx').then((module) => module.WizardDialog),
);
const HostsDialog = lazyWithPreload(() =>
  import('../features/hosts/HostsDialog.tsx').then((module) => module.HostsDialog),
);
const BundleDialog = lazyWithPreload(() =>
  import('../features/bundle/BundleDialog.tsx').then((module) => module.BundleDialog),
);
const ProblemsDialog = lazyWithPreload(() =>
  import('../features/import/ProblemsDialog.tsx').then((module) => module.ProblemsDialog),
);
const ExportDialog = lazyWithPreload(() =>
  import('../features/export/ExportDialog.tsx').then((module) => module.ExportDialog),
);
const OptionDialogs = lazyWithPreload(() => import('./OptionDialogs.tsx').then((module) => module.OptionDialogs));
const VersionsDialog = lazyWithPreload(() =>
  import('../features/saved-designs/VersionsDialog.tsx').then((module) => module.VersionsDialog),
);
const EraseDialog = lazyWithPreload(() =>
  import('../features/saved-designs/EraseDialog.tsx').then((module) => module.EraseDialog),
);
const FileChangedDialog = lazyWithPreload(() =>
  import('../features/import/FileChangedDialog.tsx').then((module) => module.FileChangedDialog),
);
const PlanDialog = lazyWithPreload(() => import('../features/plan/PlanDialog.tsx').then((module) => module.PlanDialog));
const FixDialog = lazyWithPreload(() =>
  import('../features/findings/FixDialog.tsx').then((module) => module.FixDialog),
);
const WaiveDialog = lazyWithPreload(() =>
  import('../features/findings/WaiveDialog.tsx').then((module) => module.WaiveDialog),
);
const CommandList = lazyWithPreload(() => import('./commands/CommandList.tsx').then((module) => module.CommandList));
const DescriptionDialog = lazyWithPreload(() =>
  import('../features/diagram/DescriptionDialog.tsx').then((module) => module.DescriptionDialog),
);
const ViewDialog = lazyWithPreload(() =>
  import('../features/views/ViewDialog.tsx').then((module) => module.ViewDialog),
);
const LookDialog = lazyWithPreload(() => import('../features/look/LookDialog.tsx').then((module) => module.LookDialog));
const HelpSheet = lazyWithPreload(() => import('./commands/HelpSheet.tsx').then((module) => module.HelpSheet));

/** Preloads the dialogs that shortcuts open, so that they receive the keys typed right afterward. */
export async function preloadShortcutDialogs(): Promise<void> {
  await Promise.all([CommandList, HelpSheet, FixDialog, WaiveDialog].map((dialog) => dialog.fetch()));
}

/** The dialog that is open, if any. */
export function Dialogs() {
  const dialog = useShell((state) => state.dialog);
  switch (dialog?.name) {
    case undefined:
      return null;
    case 'help':
      return <HelpSheet onClose={closeDialog} />;
    case 'words':
      return <DescriptionDialog onClose={closeDialog} />;
    case 'commands':
      return <CommandList typed={dialog.typed} isEntered={dialog.isEntered} onClose={closeDialog} />;
    case 'export':
      return <ExportDialog at={dialog.at} onClose={closeDialog} />;
    case 'document':
    case 'compare':
    case 'diff':
    case 'change-storage':
      return <OptionDialogs dialog={dialog} onClose={closeDialog} />;
    case 'view':
      return <ViewDialog isNew={dialog.isNew} onClose={closeDialog} />;
    case 'look':
      return <LookDialog given={dialog.given} onClose={closeDialog} />;
    case 'open':
    case 'paste':
    case 'import-config':
      return <OpenDialog purpose={dialog.name} onClose={closeDialog} />;
    case 'config-preview':
      return <ConfigPreviewDialog source={dialog.source} result={dialog.result} onClose={closeDialog} />;
    case 'wizard':
      return <WizardDialog target={dialog.target} onClose={closeDialog} />;
    case 'hosts':
      return <HostsDialog cellKey={dialog.cellKey} onClose={closeDialog} />;
    case 'bundle':
      return <BundleDialog onClose={closeDialog} />;
    case 'versions':
      return <VersionsDialog onClose={closeDialog} />;
    case 'erase':
      return <EraseDialog saved={dialog.saved} onClose={closeDialog} />;
    case 'file-changed':
      return <FileChangedDialog handle={dialog.handle} onClose={closeDialog} />;
    case 'plan':
      return <PlanDialog versionAt={dialog.versionAt} onClose={closeDialog} />;
    case 'waive':
      return <WaiveDialog finding={dialog.finding} onClose={closeDialog} />;
    case 'fix':
      return <FixDialog plan={dialog.plan} onClose={closeDialog} />;
    case 'problems':
      return <ProblemsDialog title={dialog.title} problems={dialog.problems} onClose={closeDialog} />;
    case 'import':
      return <ImportDialog source={dialog.source} choices={dialog.choices} onClose={closeDialog} />;
    case 'lost':
      return <CorruptDesignDialog id={dialog.id} text={dialog.text} onClose={closeDialog} />;
  }
}
