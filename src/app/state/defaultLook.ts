import type { Design } from '#core/model/design.ts';
import { loadLook } from '#core/model/loadLook.ts';
import { readDefaultLookText } from '#platform/persistence/defaultLookText.ts';
import { elementCount } from './elementCount.ts';
import { currentDesign } from './store.ts';

/** A new design in the look that the user has applied while the page was empty, or else in the one that is kept as the default, if any. */
export function withDefaultLook(design: Design): Design {
  const open = currentDesign();
  if (elementCount(open) === 0 && typeof open.look === 'object') return { ...design, look: open.look };
  const look = loadLook(readDefaultLookText());
  return look.ok ? { ...design, look: look.value } : design;
}
