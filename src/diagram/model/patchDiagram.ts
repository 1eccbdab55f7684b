import { lazyObject } from '#core/lazy.ts';
import type { Diagram } from './diagram.ts';

/** A diagram with other values. Unlike a spread, it does not compute the style that is not drawn. */
export function patchDiagram(diagram: Diagram, patch: Partial<Diagram>): Diagram {
  const keys = Object.keys(diagram) as (keyof Diagram)[];
  const fields = keys.map((key) => [key, () => patch[key] ?? diagram[key]]);
  return lazyObject<Diagram>(Object.fromEntries(fields) as Parameters<typeof lazyObject<Diagram>>[0]);
}
