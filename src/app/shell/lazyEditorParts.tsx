import type { ReactNode } from 'react';
import { lazyWithPreload, type LazyComponent } from '../components/lazyWithPreload.tsx';
import { afterFirstDiagram } from '../state/firstDiagram.ts';
import { Skeleton } from '../ui/Skeleton.tsx';
import { preloadShortcutDialogs } from './Dialogs.tsx';
import type * as parts from './editorParts.ts';
import { preloadMenus } from './LazyMenu.tsx';

function lazyPart(name: keyof typeof parts, waiting: ReactNode): LazyComponent<object> {
  return lazyWithPreload(async () => {
    await afterFirstDiagram();
    // Dialogs and menus report their own load errors when they are opened.
    const extras = Promise.allSettled([preloadShortcutDialogs(), preloadMenus()]);
    const [loaded] = await Promise.all([import('./editorParts.ts'), extras]);
    return loaded[name];
  }, waiting);
}

export const Inspector = lazyPart('Inspector', <Skeleton label="Loading the editor" />);
export const Drawer = lazyPart('Drawer', <></>);
export const Palette = lazyPart('Palette', <></>);
export const Outline = lazyPart('Outline', <></>);
export const DetailTabs = lazyPart('DetailTabs', <></>);
export const EditorTools = lazyPart('EditorTools', null);
