import { readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const project = fileURLToPath(new URL('../..', import.meta.url));
/** `import` and `export … from` at the start of a line, but for those of types only: what a bundler puts into the same file. */
const STATIC = /^(?:import|export)(?! type)(?:[^'"();]*? from)? '([^']+)';/gm;

/** All modules that are there as soon as `file` is: own ones by their path in the project, packages by their name. */
function reach(file: string, known: Set<string> = new Set()): Set<string> {
  if (known.has(file)) return known;
  known.add(file);
  if (!/\.tsx?$/.test(file)) return known;
  const text = readFileSync(join(project, file), 'utf8');
  for (const [, target = ''] of text.matchAll(STATIC)) {
    if (target.startsWith('#')) reach(`src/${target.slice(1)}`, known);
    else if (target.startsWith('.')) reach(relative(project, join(project, dirname(file), target)), known);
    else known.add(target);
  }
  return known;
}

test('the start page comes without engine, kinds, editor and panels', () => {
  const reached = reach('src/main.tsx');
  expect([...reached]).toEqual(
    expect.arrayContaining(['src/app/shell/start/StartPanel.tsx', 'react', 'src/kinds/versions.ts']),
  );
  const heavy =
    /^src\/engine\/(engine|editorEngine|generator|rulePages)\.ts$|^src\/kinds\/rules\.ts$|^src\/kinds\/\w+\/(?!model\/version\.ts)|^react-resizable|^cmdk|^radix-ui/;
  expect([...reached].filter((name) => heavy.test(name))).toEqual([]);
});

test.each(['src/app/shell/Editor.tsx', 'src/app/shell/editorParts.ts', 'src/app/viewer/ViewerPage.tsx'])(
  '%s has the kinds without their rules',
  (file) => {
    const reached = [...reach(file)];
    expect(reached).toEqual(expect.arrayContaining(['src/engine/editorEngine.ts', 'src/kinds/drbd/index.ts']));
    expect(reached.filter((name) => /^src\/kinds\/(rules\.ts$|\w+\/rules\/)/.test(name))).toEqual([]);
  },
);

test('the first diagram does not wait for its gestures, the panels or the DOT import', () => {
  const reached = [...reach('src/app/shell/Editor.tsx')];
  expect(reached).toContain('src/app/features/diagram/DiagramPane.tsx');
  const later = /^src\/app\/features\/(editing|inspector|outline|palette)\/|^src\/kinds\/importers\.ts$|^@tanstack/;
  expect(reached.filter((name) => later.test(name))).toEqual([]);
});
