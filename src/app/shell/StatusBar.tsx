import { BadgeCheck, Check, CloudOff, Eye, FileCheck, FilePen, LoaderCircle, WifiOff } from 'lucide-react';
import { useSyncExternalStore } from 'react';
import { once } from '#core/lazy.ts';
import { lazyWithPreload } from '../components/lazyWithPreload.tsx';
import { Notices } from '../components/Notices.tsx';
import { elementCount } from '../state/elementCount.ts';
import { useSaving } from '../state/saving.ts';
import { useShownEditor } from '../state/shownEditor.ts';
import { useEditor } from '../state/store.ts';
import { useFileStatus } from '../state/useFileStatus.ts';
import { testIds } from '../ui/testIds.ts';
import { useIsStartPage } from './useIsStartPage.ts';

const DesignStatus = lazyWithPreload(() => import('./DesignStatus.tsx').then((module) => module.DesignStatus));

const StorageLimit = lazyWithPreload(() => import('./StorageLimit.tsx').then((module) => module.StorageLimit), <></>);

/** A phone has room for either a notice or the rest of the bar. What has the focus stays. */
const MAKES_ROOM = 'max-sm:group-has-data-notice/bar:not-focus-within:sr-only';

/** What the bar shows only while it has room. */
const SPARE = 'max-md:hidden group-has-data-notice/bar:hidden';

/** The line at the bottom: findings, scenario, the latest notice, and where the design is saved. */
export function StatusBar() {
  const size = useShownEditor((state) => elementCount(state.history.present));
  // Only the editor checks the design.
  const isStartPage = useIsStartPage();
  return (
    <footer className="group/bar flex min-h-7 items-center gap-3 border-t border-line bg-surface px-3 text-xs whitespace-nowrap text-muted max-lg:min-h-9.25">
      <div className={`flex items-center gap-3 ${MAKES_ROOM}`}>
        {size === 0 ? <EmptyDesignStatus /> : !isStartPage && <DesignStatus />}
      </div>
      <Notices place="status bar" />
      <div className={`flex min-w-0 items-center gap-3 ${MAKES_ROOM}`}>
        <span className={SPARE}>{size === 1 ? '1 element' : `${size} elements`}</span>
        <OfflineIndicator />
        <FileState />
        <SaveState />
        {size > 0 && <StorageLimit />}
      </div>
    </footer>
  );
}

/** The findings status of an empty design, which does not need the engine. */
function EmptyDesignStatus() {
  return (
    <span data-test={testIds.findingsCount} className="flex items-center gap-1 py-0.5 font-medium text-ink">
      <BadgeCheck aria-hidden="true" size={14} className="text-muted" /> No findings
    </span>
  );
}

function FileState() {
  const file = useFileStatus();
  if (!file) return null;
  const Icon = file.isBehind ? FilePen : FileCheck;
  return (
    <span
      data-test={testIds.fileState}
      className="flex min-w-0 items-center gap-1"
      title="The file that the design is saved to"
    >
      <Icon aria-hidden="true" size={13} className={`shrink-0 ${file.isBehind ? 'text-warn' : 'text-good'}`} />
      <span className="max-lg:sr-only">{file.isBehind ? 'Changes not in' : 'Saved in'}</span>{' '}
      <bdi className="max-w-48 truncate max-sm:max-w-24">{file.name}</bdi>
    </span>
  );
}

function SaveState() {
  const { phase, at } = useSaving();
  const readOnly = useEditor((state) => state.readOnly);
  const {
    icon: Icon,
    word,
    text,
  } = readOnly
    ? { icon: Eye, word: 'Read-only', text: '' }
    : {
        restoring: { icon: LoaderCircle, word: 'Opening…', text: '' },
        pending: { icon: LoaderCircle, word: 'Saving in this browser', text: '' },
        saved: {
          icon: Check,
          word: at === undefined ? 'Designs are saved in this browser' : 'Saved in this browser',
          text: 'text-good',
        },
        failed: { icon: CloudOff, word: 'Not saved in this browser', text: 'text-bad' },
      }[phase];
  return (
    <span data-test={testIds.saveState} data-phase={phase} className="flex min-w-0 items-center gap-1">
      <Icon aria-hidden="true" size={13} className={`shrink-0 ${text}`} /> <span className="truncate">{word}</span>
      {phase === 'saved' && !readOnly && at !== undefined && (
        <span className={SPARE}> at {timeFormat().format(at)}</span>
      )}
    </span>
  );
}

/** The time of day in the user's locale: "12:03". */
const timeFormat = once(() => new Intl.DateTimeFormat(undefined, { hour: '2-digit', minute: '2-digit' }));

/** Indicates that the browser is offline. Editing does not need a network. */
function OfflineIndicator() {
  const isOnline = useSyncExternalStore(followNetwork, () => navigator.onLine);
  if (isOnline) return null;
  return (
    <span className="flex items-center gap-1">
      <WifiOff aria-hidden="true" size={13} />
      <span className="max-sm:sr-only">working offline</span>
    </span>
  );
}

function followNetwork(onStoreChange: () => void): () => void {
  addEventListener('online', onStoreChange);
  addEventListener('offline', onStoreChange);
  return () => {
    removeEventListener('online', onStoreChange);
    removeEventListener('offline', onStoreChange);
  };
}
