import * as fc from 'fast-check';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';

/** Values of an arbitrary, for the seed of the run unless one is given. `fc.sample` is asynchronous, and lists of cases cannot wait. */
export function generate<T>(
  arbitrary: fc.Arbitrary<T>,
  count: number,
  seed = fc.readConfigureGlobal().seed ?? Date.now(),
): T[] {
  const property = fc.property(arbitrary, () => true);
  const generator = xorshift128plus(seed);
  return Array.from({ length: count }, (_, run) => {
    generator.jump();
    return property.generate(new fc.Random(generator), run).value[0];
  });
}
