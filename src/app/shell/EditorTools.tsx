import { useEffect } from 'react';
import { useCopyKeys } from '../commands/useCopyKeys.ts';
import { useElementKeys } from '../commands/useElementKeys.ts';
import { useFocusOnSelection } from '../commands/useFocusOnSelection.ts';
import { ElementOverlays } from '../components/ElementOverlays.tsx';
import { Announcer } from '../features/findings/Announcer.tsx';
import { useFocusedElement } from '../state/selection.ts';
import { designCommands } from './commands/commands.ts';
import { useReplayedKeys } from './commands/useHeldKeys.ts';
import { useShortcuts } from './commands/useShortcuts.ts';
import { preloadPanels } from './lazyPanels.tsx';

/** The parts of the editor that have no pane: its keys, menus and announcements. */
export function EditorTools() {
  useFocusedElement();
  useElementKeys();
  useFocusOnSelection();
  useShortcuts(designCommands);
  useCopyKeys();
  useReplayedKeys();
  // A panel that cannot be fetched now reports this when it is opened.
  useEffect(() => void preloadPanels().catch(() => undefined), []);
  return (
    <>
      <ElementOverlays />
      <Announcer />
    </>
  );
}
