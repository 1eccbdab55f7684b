import { useEffect, useState, type ComponentType } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { afterFirstDiagram } from '../../state/firstDiagram.ts';
import type * as SheetModule from './PrintSheet.tsx';

let loaded: typeof SheetModule | undefined;

async function loadSheet(): Promise<typeof loaded> {
  return (loaded = await import('./PrintSheet.tsx').catch(() => undefined));
}

/** Prints once the sheet and the layouts of its figures are ready, because the browser does not wait. */
export async function printWhenReady(): Promise<void> {
  await (await loadSheet())?.prepareToPrint();
  print();
}

/** Replaces the editor in print. The sheet is mounted only while the browser prints. */
export function LazyPrintSheet() {
  const [Sheet, setSheet] = useState<ComponentType>();
  useEffect(() => {
    // Preloaded for the browser's own print command.
    void afterFirstDiagram().then(loadSheet);
    const begin = (): void => flushSync(() => setSheet(() => loaded?.PrintSheet ?? NotReady));
    const end = (): void => setSheet(undefined);
    addEventListener('beforeprint', begin);
    addEventListener('afterprint', end);
    return () => {
      removeEventListener('beforeprint', begin);
      removeEventListener('afterprint', end);
    };
  }, []);
  return Sheet ? <Sheet /> : null;
}

function NotReady() {
  return createPortal(<p>The print layout has not loaded yet. Try again, or reload the page.</p>, document.body);
}
