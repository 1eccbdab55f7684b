import type { Design } from '../../src/core/model/design.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import type { Finding } from '../../src/core/rules/rule.ts';
import { engine } from '../../src/engine/engine.ts';

/** The errors and warnings of an imported design after it was saved and opened again. */
export function findingsOf(design: Design): readonly Finding[] {
  const loaded = engine.load(printDesign(design));
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.error));
  return engine.analyze(loaded.value).findings.filter(({ severity }) => severity !== 'info');
}

// oxlint-disable-next-line typescript/no-explicit-any -- Tests read the fields of every element type.
export function elementsOf(design: Design, type: string): any[] {
  return Object.values(design.elements).filter((element) => element.type === type);
}
