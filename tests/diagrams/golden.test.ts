import { expect, test } from 'vitest';
import { printDiagramDot } from '../../src/diagram/dot/printDiagramDot.ts';
import { engine } from '../../src/engine/engine.ts';

const CASES = engine.templates.flatMap(({ id }) =>
  (['docs', 'workbench'] as const).map((style) => [id, style] as const),
);

test.each(CASES)('the figure of %s in %s is the one that was looked at', async (id, style) => {
  const design = engine.fromTemplate(id);
  if (!design) throw new Error(`no template ${id}`);
  const dot = printDiagramDot(engine.draw(engine.analyze(design)), { style, theme: 'light' });
  await expect(dot).toMatchFileSnapshot(`../golden/${id}/diagram-${style}.dot`);
});
