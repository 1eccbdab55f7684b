import { cloneElement, useEffect, useState, type ComponentProps, type ReactElement } from 'react';
import { notify } from '../state/store.ts';
import type * as topBarMenus from './topBarMenus.tsx';
import { createStore } from '../ui/createStore.ts';

type Menus = typeof topBarMenus;

const OPENING_KEYS = new Set(['Enter', ' ', 'ArrowDown']);

const useMenus = createStore<{ readonly menus: Menus | undefined }>(() => ({ menus: undefined }));

/** Preloads the menus of the top bar. Rejects if the download fails. */
export async function preloadMenus(): Promise<void> {
  useMenus.setState({ menus: await import('./topBarMenus.tsx') });
}

/** A menu of the top bar. Its button renders at once; the menu is loaded when the button is hovered or focused. */
export function LazyMenu({
  name,
  children: button,
}: {
  readonly name: keyof Menus;
  readonly children: ReactElement<ComponentProps<'button'>>;
}) {
  const menus = useMenus((state) => state.menus);
  const [hasFocus, setHasFocus] = useState(false);
  const [openedBy, setOpenedBy] = useState<'pointer' | 'keyboard'>();
  useEffect(() => {
    if (!menus || openedBy !== 'keyboard') return undefined;
    // Focus the first item here, because the menu was not loaded yet when the key that opened it was pressed.
    const frame = requestAnimationFrame(() =>
      document.querySelector<HTMLElement>('[role="menu"]:focus [role^="menuitem"]')?.focus(),
    );
    return () => cancelAnimationFrame(frame);
  }, [menus, openedBy]);
  if (menus) {
    const Menu = menus[name];
    return <Menu trigger={cloneElement(button, { autoFocus: hasFocus })} defaultOpen={openedBy !== undefined} />;
  }
  const preload = (): void => void preloadMenus().catch(() => undefined);
  const open = (by: typeof openedBy): void => {
    setOpenedBy(by);
    preloadMenus().catch(() => {
      setOpenedBy(undefined);
      notify('The menu could not be loaded. Check your connection and try again.', 'bad');
    });
  };
  return cloneElement(button, {
    'aria-haspopup': 'menu',
    'aria-expanded': false,
    onPointerEnter: preload,
    onFocus: () => {
      setHasFocus(true);
      preload();
    },
    onBlur: () => setHasFocus(false),
    onPointerDown: (event) => {
      if (event.button !== 0) return;
      // Keep the button from taking the focus away from the menu, as the loaded menu's button does.
      event.preventDefault();
      open('pointer');
    },
    onKeyDown: (event) => {
      if (!OPENING_KEYS.has(event.key)) return;
      event.preventDefault();
      open('keyboard');
    },
  });
}
