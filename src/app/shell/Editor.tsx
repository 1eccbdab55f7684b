import { useEffect, useLayoutEffect } from 'react';
import { connectEngine } from '../state/connectEngine.ts';
import { elementCount } from '../state/elementCount.ts';
import { startChecking } from '../state/findings/checkedAnalysis.ts';
import { reportFirstDiagram } from '../state/firstDiagram.ts';
import { currentDesign } from '../state/store.ts';
import { testIds } from '../ui/testIds.ts';
import { useWide } from '../ui/useWide.ts';
import { EditorTools } from './lazyEditorParts.tsx';
import { NarrowWorkspace } from './LazyNarrowWorkspace.tsx';
import { Workspace } from './Workspace.tsx';

connectEngine();

/** The design editor. It shows the diagram first and loads the rest afterward. `afterStart` is true if it replaces the start page. */
export function Editor({ afterStart }: { readonly afterStart: boolean }) {
  useEffect(startChecking, []);
  useEffect(() => {
    if (elementCount(currentDesign()) === 0) reportFirstDiagram();
  }, []);
  useFocusAfterStart(afterStart);
  return (
    <>
      {useWide() ? <Workspace /> : <NarrowWorkspace />}
      <EditorTools />
    </>
  );
}

/**
 * The focused button is removed with the start page, so move the focus to the palette. This must run before any other code
 * restores the focus.
 */
function useFocusAfterStart(afterStart: boolean): void {
  useLayoutEffect(() => {
    if (!afterStart || document.activeElement !== document.body) return;
    document.querySelector<HTMLElement>(`[data-test="${testIds.palette}"]`)?.focus();
  }, [afterStart]);
}
