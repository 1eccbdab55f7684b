import { useEffect, useLayoutEffect } from 'react';
import { useCopyKeys } from '../commands/useCopyKeys.ts';
import { useElementKeys } from '../commands/useElementKeys.ts';
import { useFocusOnSelection } from '../commands/useFocusOnSelection.ts';
import { ElementOverlays } from '../components/ElementOverlays.tsx';
import { Announcer } from '../features/findings/Announcer.tsx';
import { startChecking } from '../state/findings/checkedAnalysis.ts';
import { afterFirstDiagram } from '../state/firstDiagram.ts';
import { useFocusedElement } from '../state/selection.ts';
import { testIds } from '../ui/testIds.ts';
import { useWide } from '../ui/useWide.ts';
import { designCommands } from './commands/commands.ts';
import { useShortcuts } from './commands/useShortcuts.ts';
import { preloadShortcutDialogs } from './Dialogs.tsx';
import { preloadPanels } from './lazyPanels.tsx';
import { NarrowWorkspace } from './NarrowWorkspace.tsx';
import { Workspace } from './Workspace.tsx';

/** Where a design is worked on, with its keys. `afterStart`: it takes the place of the start page. */
export function Editor({ afterStart }: { readonly afterStart: boolean }) {
  useEffect(startChecking, []);
  useEffect(preloadRest, []);
  useFocusedElement();
  useElementKeys();
  useFocusOnSelection();
  useShortcuts(designCommands);
  useCopyKeys();
  useFocusAfterStart(afterStart);
  return (
    <>
      {useWide() ? <Workspace /> : <NarrowWorkspace />}
      <ElementOverlays />
      <Announcer />
    </>
  );
}

/** A part that cannot be fetched now reports this when it is opened. */
function preloadRest(): void {
  void afterFirstDiagram().then(() => Promise.allSettled([preloadShortcutDialogs(), preloadPanels()]));
}

/**
 * When the start page goes, so does the button with the focus; the tab key goes on in the palette. At once, before anything
 * else looks for a place for the focus.
 */
function useFocusAfterStart(afterStart: boolean): void {
  useLayoutEffect(() => {
    if (!afterStart || document.activeElement !== document.body) return;
    document.querySelector<HTMLElement>(`[data-test="${testIds.palette}"]`)?.focus();
  }, [afterStart]);
}
