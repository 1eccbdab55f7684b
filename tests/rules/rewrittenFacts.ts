import type { Design } from '../../src/core/model/design.ts';
import type { ElementBase } from '../../src/core/model/element.ts';
import { metadataOf } from '../../src/core/model/field.ts';
import { engine } from '../../src/engine/engine.ts';

/** The fields that describe existing infrastructure (marked `fact` in their notes), by element type. */
export const factsOf: ReadonlyMap<string, readonly string[]> = new Map(
  [...engine.catalog].map(([type, { fields }]) => [
    type,
    Object.keys(fields).filter((name) => metadataOf(fields[name] ?? fail(name))?.fact === true),
  ]),
);

/** The facts, as "disk.content", that differ between two designs in elements that are in both. */
export function rewrittenFacts(before: Design, after: Design): readonly string[] {
  return Object.values(before.elements).flatMap((element) => {
    const now = after.elements[element.id];
    const facts = now ? (factsOf.get(element.type) ?? []) : [];
    return facts
      .filter((name) => valueOf(element, name) !== valueOf(now, name))
      .map((name) => `${element.type}.${name}`);
  });
}

function valueOf(element: ElementBase | undefined, name: string): unknown {
  return new Map<string, unknown>(Object.entries(element ?? {})).get(name);
}

function fail(name: string): never {
  throw new Error(`No field ${name}.`);
}
