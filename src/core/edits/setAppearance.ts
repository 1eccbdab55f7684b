import { appearanceAt, mapKey, ownerOf, type Appearance, type Appearances } from '../model/appearance.ts';
import type { Design } from '../model/design.ts';
import { fieldValue } from '../model/fieldValue.ts';
import { viewAt } from '../model/views.ts';
import { patchElement } from './edit.ts';
import { patchView, patchViews } from './patchView.ts';

/** New values for an appearance. Undefined restores the default. */
export type AppearancePatch = { readonly [K in keyof Appearance]?: Appearance[K] | undefined };

/** Changes the appearance of elements and lines in the view at a position. */
export function setAppearance(design: Design, keys: readonly string[], patch: AppearancePatch, at = 0): Design {
  const ready = 'color' in patch ? keys.map(ownerOf).reduce(moveColorToViews, design) : design;
  return patchView(ready, { appearance: patched(viewAt(ready, at).appearance, keys, () => patch) }, at);
}

/** A box, frame or arrow can have a color for all views. Each view takes it over, so that one of them can change or remove it. */
function moveColorToViews(design: Design, id: string): Design {
  const element = design.elements[id];
  const color = element && fieldValue(element, 'color');
  if (typeof color !== 'string') return design;
  return patchViews(patchElement(design, id, { color: undefined }), ({ appearance }) => ({
    appearance: patched(appearance, [id], (own) => ({ color, ...own })),
  }));
}

/** Default values are left out, so that resetting one restores the original file text. */
function patched(
  all: Appearances | undefined,
  keys: readonly string[],
  patchOf: (own: Appearance | undefined) => AppearancePatch,
): Appearances {
  const result = new Map(Object.entries(all ?? {}));
  for (const key of keys) {
    const own = appearanceAt(all, key);
    const values = Object.entries({ ...own, ...patchOf(own) }).filter(([, value]) => value || value === 0);
    if (values.length > 0) result.set(key, Object.fromEntries(values));
    else result.delete(key);
  }
  return Object.fromEntries(result);
}

/** The appearance of copies, from that of their originals. `ids` gives the copy of each original. */
export function appearanceOfCopies(all: Appearances | undefined, ids: ReadonlyMap<string, string>): Appearances {
  return Object.fromEntries(
    Object.entries(all ?? {}).flatMap(([key, own]) =>
      ids.has(ownerOf(key)) ? [[mapKey(key, (id) => ids.get(id)), own]] : [],
    ),
  );
}
