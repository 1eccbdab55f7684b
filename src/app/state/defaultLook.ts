import type { Design } from '#core/model/design.ts';
import { loadLook } from '#core/model/loadLook.ts';
import { readDefaultLookText } from '#platform/persistence/defaultLookText.ts';

/** A new design in the look that the user has kept as the default, if any. */
export function withDefaultLook(design: Design): Design {
  const look = loadLook(readDefaultLookText());
  return look.ok ? { ...design, look: look.value } : design;
}
