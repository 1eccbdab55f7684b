import { expect, test } from 'vitest';
import { printDiagramDot } from '../../src/diagram/dot/printDiagramDot.ts';
import { engine } from '../../src/engine/engine.ts';

test.each(engine.templates.map(({ id }) => id))('the DOT of %s is the one that was looked at', async (id) => {
  const design = engine.fromTemplate(id);
  if (!design) throw new Error(`no template ${id}`);
  const dot = printDiagramDot(engine.draw(engine.analyze(design)));
  await expect(dot).toMatchFileSnapshot(`../golden/${id}/diagram-docs.dot`);
});
