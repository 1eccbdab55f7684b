import { useEffect } from 'react';
import { useCopyKeys } from '../commands/useCopyKeys.ts';
import { useElementKeys } from '../commands/useElementKeys.ts';
import { useFocusOnSelection } from '../commands/useFocusOnSelection.ts';
import { ElementOverlays } from '../components/ElementOverlays.tsx';
import { WaitDialog } from '../components/WaitDialog.tsx';
import { Announcer } from '../features/findings/Announcer.tsx';
import { useFocusTracking } from '../state/selection.ts';
import { cacheWhenIdle } from '../state/updating.ts';
import { designCommands } from './commands/commands.ts';
import { useReplayedKeys } from './commands/useKeyBuffer.ts';
import { useShortcuts } from './commands/useShortcuts.ts';
import { preloadPanels } from './lazyPanels.tsx';

const PAUSE_BEFORE_CACHE_MS = 1_000;

/** The parts of the editor that have no pane: keyboard shortcuts, menus and screen reader announcements. */
export function EditorTools() {
  useFocusTracking();
  useElementKeys();
  useFocusOnSelection();
  useShortcuts(designCommands);
  useCopyKeys();
  useReplayedKeys();
  // Ignore preload errors. A panel that fails to load shows the error when it is opened.
  useEffect(() => void preloadPanels().catch(() => undefined), []);
  useEffect(() => cacheWhenIdle(PAUSE_BEFORE_CACHE_MS), []);
  return (
    <>
      <ElementOverlays />
      <WaitDialog />
      <Announcer />
    </>
  );
}
