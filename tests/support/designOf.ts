import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { productionExamples } from '../../src/templates/production/index.ts';

/** Templates and gallery, by id. */
export function designOf(id: string): Design {
  const larger = productionExamples.find((template) => template.id === id);
  const design = larger ? engine.startFrom(larger) : engine.fromTemplate(id);
  if (!design) throw new Error(`There is no ${id}.`);
  return design;
}
