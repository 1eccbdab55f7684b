import { expect, test } from 'vitest';
import { toDotAst } from '../../src/diagram/dot/toDotAst.ts';
import { engine } from '../../src/engine/engine.ts';
import { printDot } from '../../src/formats/dot/printDot.ts';

const CASES = engine.templates.flatMap(({ id }) =>
  (['docs', 'workbench'] as const).map((style) => [id, style] as const),
);

test.each(CASES)('the figure of %s in %s is the one that was looked at', async (id, style) => {
  const design = engine.fromTemplate(id);
  if (!design) throw new Error(`no template ${id}`);
  const dot = printDot(toDotAst(engine.draw(engine.analyze(design)), { style, theme: 'light', ids: false }));
  await expect(dot).toMatchFileSnapshot(`../golden/${id}/diagram-${style}.dot`);
});
