import { engine } from '../../src/engine/engine.ts';
import { createBuilder, type Builder } from '../../src/templates/builder.ts';

/** A builder on an empty design. */
export function emptyBuilder(): Builder {
  let count = 0;
  return createBuilder(engine, engine.newDesign('Test'), (type) => `${type}-${(count += 1)}`);
}
