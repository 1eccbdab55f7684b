import type { ComponentType, ReactNode } from 'react';
import { lazyWithPreload, type LazyComponent } from '../components/lazyWithPreload.tsx';
import type { Editing } from '../features/diagram/DiagramPane.tsx';
import { afterFirstDiagram } from '../state/firstDiagram.ts';
import { Skeleton } from '../ui/Skeleton.tsx';
import { preloadShortcutDialogs } from './Dialogs.tsx';
import type * as parts from './editorParts.ts';
import { preloadMenus } from './LazyMenu.tsx';

function lazyPart<P extends object>(
  pick: (loaded: typeof parts) => ComponentType<P>,
  waiting: ReactNode,
): LazyComponent<P> {
  return lazyWithPreload(async () => {
    await afterFirstDiagram();
    // Dialogs and menus report their own load errors when they are opened.
    const extras = Promise.allSettled([preloadShortcutDialogs(), preloadMenus()]);
    const [loaded] = await Promise.all([import('./editorParts.ts'), extras]);
    return pick(loaded);
  }, waiting);
}

export const Inspector = lazyPart((loaded) => loaded.Inspector, <Skeleton label="Loading the editor" />);
export const Drawer = lazyPart((loaded) => loaded.Drawer, <></>);
export const Palette = lazyPart((loaded) => loaded.Palette, <></>);
export const Outline = lazyPart((loaded) => loaded.Outline, <></>);
export const DetailTabs = lazyPart((loaded) => loaded.DetailTabs, <></>);
export const EditorTools = lazyPart((loaded) => loaded.EditorTools, null);
export const EDITING: Editing = {
  Editor: lazyPart((loaded) => loaded.DiagramEditor, <></>),
  Tools: lazyPart((loaded) => loaded.EditTools, <></>),
};
