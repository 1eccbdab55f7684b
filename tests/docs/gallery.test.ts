import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { renderDesign } from '../../src/api/renderDesign.ts';
import { TEMPLATES } from '../diagrams/drawingOf.ts';

const page = readFileSync(new URL('../../docs/guide/gallery.md', import.meta.url), 'utf8');

test.each(TEMPLATES)('the gallery shows %s as it is drawn now', async (id, design) => {
  const options = { format: 'svg', style: 'workbench', view: 'everything', badges: false, embed: false };
  await expect(await renderDesign(design, options)).toMatchFileSnapshot(`../../docs/guide/images/gallery/${id}.svg`);
  expect(page).toContain(`(images/gallery/${id}.svg)`);
});
