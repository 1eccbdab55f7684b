import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { renderViews } from '../../src/api/renderDesign.ts';
import { findOutdated } from '../../src/figures/printFigures.ts';
import { TEMPLATES } from '../diagrams/drawingOf.ts';

const page = readFileSync('docs/reference/gallery.md', 'utf8');

test.each(TEMPLATES)('the gallery shows %s as it is drawn now; `npm run gallery` redraws it', async (id, design) => {
  const warnings: string[] = [];
  const files = await renderViews(design, { pages: ['md'], badges: false, onWarning: (text) => warnings.push(text) });
  const folder = `docs/guide/images/gallery/${id}`;
  expect(readdirSync(folder).toSorted()).toEqual(files.map(({ path }) => path).toSorted());
  expect(findOutdated(files, (path) => readFileSync(`${folder}/${path}`))).toEqual([]);
  expect(warnings).toEqual([]);
  expect(page).toContain(`(../guide/images/gallery/${id}/main.svg)`);
  expect(page.includes(`(../guide/images/gallery/${id}/figures.md)`)).toBe(design.views !== undefined);
});
