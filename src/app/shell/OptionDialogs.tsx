import { lazyWithPreload } from '../components/lazyWithPreload.tsx';
import type { OpenDialog } from '../state/shellState.ts';

const ChangeStorageDialog = lazyWithPreload(() =>
  import('../features/wizards/ChangeStorageDialog.tsx').then((module) => module.ChangeStorageDialog),
);
const DocumentDialog = lazyWithPreload(() =>
  import('../features/document/DocumentDialog.tsx').then((module) => module.DocumentDialog),
);
const CompareDialog = lazyWithPreload(() =>
  import('../features/document/CompareDialog.tsx').then((module) => module.CompareDialog),
);
const DiffDialog = lazyWithPreload(() =>
  import('../features/differences/DiffDialog.tsx').then((module) => module.DiffDialog),
);

/** The dialogs that compare designs. They are in a file of their own, so that the start page does not list all that they load. */
export function OptionDialogs({ dialog, onClose }: { readonly dialog: OpenDialog; readonly onClose: () => void }) {
  if (dialog.name === 'change-storage') return <ChangeStorageDialog elementId={dialog.elementId} onClose={onClose} />;
  if (dialog.name === 'diff') return <DiffDialog onClose={onClose} />;
  if (dialog.name !== 'document') return <CompareDialog onClose={onClose} />;
  return <DocumentDialog prints={dialog.prints === true} isHealthy={dialog.isHealthy === true} onClose={onClose} />;
}
