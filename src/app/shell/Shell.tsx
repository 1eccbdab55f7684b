import { useLayoutEffect, useState } from 'react';
import { DropZone } from '../features/import/DropZone.tsx';
import { FileInput } from '../features/import/FileInput.tsx';
import { usePasteKey } from '../features/import/usePasteKey.ts';
import { LazyTour } from '../features/tour/LazyTour.tsx';
import { useSaving } from '../state/saving.ts';
import { useShell } from '../state/shellState.ts';
import { useEditor } from '../state/store.ts';
import { useFileStatus } from '../state/useFileStatus.ts';
import { Skeleton } from '../ui/Skeleton.tsx';
import { Banners } from './Banners.tsx';
import { pageCommands } from './commands/pageCommands.ts';
import { useKeyBuffer } from './commands/useKeyBuffer.ts';
import { useShortcuts } from './commands/useShortcuts.ts';
import { Dialogs } from './Dialogs.tsx';
import { Editor } from './LazyEditor.tsx';
import { StartPanel } from './start/StartPanel.tsx';
import { StatusBar } from './StatusBar.tsx';
import { TopBar } from './TopBar.tsx';
import { useFocusRetention } from './useFocusRetention.ts';
import { useIsStartPage } from './useIsStartPage.ts';

/** The top-level layout of the page. */
export function Shell() {
  useShortcuts(pageCommands);
  usePasteKey();
  useFocusRetention();
  useTitle();
  const dialogOpen = useShell((state) => state.dialog !== undefined);
  return (
    <DropZone>
      <div className="grid h-full grid-cols-[minmax(0,1fr)] grid-rows-[auto_auto_minmax(0,1fr)_auto]">
        <TopBar />
        <Banners />
        <Middle />
        <StatusBar />
      </div>
      <Dialogs />
      {!dialogOpen && <LazyTour />}
      <FileInput />
    </DropZone>
  );
}

function Middle() {
  const restoring = useSaving((state) => state.phase === 'restoring');
  const isStartPage = useIsStartPage();
  const [hasStarted, setHasStarted] = useState(false);
  useKeyBuffer(restoring || !isStartPage);
  if (!restoring && isStartPage && !hasStarted) setHasStarted(true);
  if (restoring) return <Skeleton label="Opening your design" />;
  return isStartPage ? <StartPanel /> : <Editor afterStart={hasStarted} />;
}

/** Sets the document title. A leading dot marks changes that are not saved to the design's file. */
function useTitle(): void {
  const title = useEditor((state) => state.history.present.title);
  const isBehind = useFileStatus()?.isBehind ?? false;
  useLayoutEffect(() => {
    document.title = `${isBehind ? '• ' : ''}${title === '' ? 'Quorate' : `${title} – Quorate`}`;
  }, [title, isBehind]);
}
