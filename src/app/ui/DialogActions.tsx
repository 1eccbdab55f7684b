import type { ReactNode } from 'react';

/**
 * The buttons at the bottom of a dialog. They are sticky unless the window is too short or zoomed in too far. `Dialog` keeps them
 * from covering the focused element, by a padding that their own focus must not scroll to.
 */
export function DialogActions({ children }: { readonly children: ReactNode }) {
  return (
    <div className="sticky -bottom-4 -mx-4 mt-auto -mb-4 flex flex-wrap justify-end gap-2 border-t border-line bg-raised px-4 py-3 *:-scroll-mb-16 [@media(max-height:30rem)]:static">
      {children}
    </div>
  );
}
