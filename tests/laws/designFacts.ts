import { crc32 } from 'node:zlib';
import type { Design } from '../../src/core/model/design.ts';
import type { ElementBase, ElementType } from '../../src/core/model/element.ts';
import type { Finding } from '../../src/core/rules/rule.ts';
import { runSteps } from '../../src/core/steps.ts';
import { createChecker } from '../../src/engine/checkDesign.ts';
import { engine } from '../../src/engine/engine.ts';

export function allOf<T extends ElementBase>(design: Design, { type }: ElementType<T>): readonly T[] {
  return Object.values(design.elements).filter((element): element is T => element.type === type);
}

/** The findings of the rules whose id matches. Running only those keeps a law fast. */
export function findingsMatching(pattern: RegExp): (design: Design) => readonly Finding[] {
  const check = createChecker(engine.rules.filter(({ id }) => pattern.test(id)));
  return (design) => runSteps(check(engine.analyze(design))).filter(({ ruleId }) => pattern.test(ruleId));
}

/** One of the variants, always the same for a design. Over all inputs, each variant is tried many times. */
export function variantFor<T>(design: Design, variants: readonly T[]): T | undefined {
  return variants[crc32(JSON.stringify(design.elements)) % variants.length];
}
