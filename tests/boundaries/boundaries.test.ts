import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { importProblems, readImports } from '../../scripts/checkImports.mjs';

const project = join(import.meta.dirname, '../..');

function scratchProject(files: Record<string, string>): string {
  const root = mkdtempSync(join(tmpdir(), 'quorate-boundaries-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [file, source] of Object.entries({
    'e2e/empty.ts': '',
    'lab/empty.ts': '',
    'tests/empty.ts': '',
    ...files,
  })) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), source);
  }
  return root;
}

function lint(
  cwd: string,
  path: string,
): { diagnostics: { code: string; filename: string }[]; number_of_files: number } {
  const args = [
    join(project, 'node_modules/oxlint/bin/oxlint'),
    '--config',
    '.oxlintrc.json',
    '--format',
    'json',
    path,
  ];
  return JSON.parse(spawnSync(process.execPath, args, { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 }).stdout);
}

test.each([
  ['an import', "import { b } from '../one/other.ts';"],
  ['a type import', "import type { B } from '../one/other.ts';"],
  ['a re-export', "export * from '../one/other.ts';"],
  ['a dynamic import', "export const b = () => <p onClick={() => import('../one/other.ts')} />;"],
])('finds a cycle between folders, with no cycle between files, that is closed by %s', (_, source) => {
  const root = scratchProject({
    'src/app/features/one/deep/a.ts': "import '../../two/b.ts';",
    'src/app/features/two/c.tsx': source,
  });
  expect(importProblems(readImports(root))).toEqual([
    expect.stringMatching(
      /^cycle: .*features\/(one|two) -> [^]*two\/c\.tsx imports src\/app\/features\/one\/other\.ts/,
    ),
  ]);
});

test('finds a cycle through three folders, and one between files', () => {
  const ring = (...files: string[]) => files.map((from, at) => ({ from, to: files[(at + 1) % files.length]! }));
  expect(importProblems(ring('src/diagram/a/x.ts', 'src/diagram/b/x.ts', 'src/diagram/c/x.ts'))).toHaveLength(1);
  expect(importProblems(ring('src/app/ui/a.ts', 'src/app/ui/b.ts'))).toEqual([expect.stringMatching(/^cycle/)]);
});

test.each([
  ['src/core/model/x.ts', 'src/core/rules/rule.ts', 'layer'],
  ['src/core/edits/x.ts', 'src/core/storage/offer.ts', 'layer'],
  ['src/core/simulation/x.ts', 'src/diagram/model/diagram.ts', 'layer'],
  ['src/core/result.ts', 'src/engine/engine.ts', 'layer'],
  ['src/core/unlisted/x.ts', 'src/core/result.ts', 'has no layer'],
  ['src/diagram/dot/x.ts', 'src/kinds/drbd/index.ts', 'layer'],
  ['src/bundle/x.ts', 'src/templates/builder.ts', 'layer'],
  ['src/kinds/drbd/generate/x.ts', 'src/kinds/cluster/index.ts', 'layer'],
  ['src/kinds/common/rules/a/rule.ts', 'src/kinds/san/index.ts', 'layer'],
  ['src/kinds/drbd/model/x.ts', 'src/kinds/drbd/rules/index.ts', 'layer'],
  ['src/kinds/nas/model/x.ts', 'src/app/state/store.ts', 'layer'],
  ['src/templates/wizards/x.ts', 'src/engine/engine.ts', 'layer'],
  ['src/engine/engine.ts', 'src/app/state/store.ts', 'layer'],
  ['src/platform/x.ts', 'src/kinds/drbd/index.ts', 'layer'],
  ['src/app/ui/x.ts', 'src/app/state/store.ts', 'layer'],
  ['src/app/features/editing/x.ts', 'src/app/shell/Shell.tsx', 'layer'],
  ['src/api/x.ts', 'src/app/state/store.ts', 'layer'],
  ['src/engine/x.ts', 'src/platform/newId.ts', 'pure'],
  ['src/kinds/nas/model/x.ts', 'src/platform/newId.ts', 'pure'],
  ['src/formats/x.ts', 'node:fs', 'pure'],
  ['src/core/model/x.ts', 'react', 'pure'],
  ['src/kinds/nas/model/x.ts', 'zod', 'pure'],
  ['src/kinds/drbd/rules/a/rule.ts', 'src/kinds/common/model/storage/mountsOf.ts', 'index.ts'],
  ['src/kinds/index.ts', 'src/kinds/drbd/model/elements.ts', 'index.ts'],
  ['src/templates/basic/x.ts', 'src/kinds/drbd/model/elements.ts', 'index.ts'],
  ['src/app/features/editing/x.ts', 'src/kinds/drbd/rules/index.ts', 'index.ts'],
  ['src/platform/x.ts', 'zustand', 'UI'],
  ['src/cli/x.ts', 'src/app/state/store.ts', 'without a browser'],
  ['src/cli/x.ts', 'src/platform/persistence/savedStore.ts', 'without a browser'],
  ['src/cli/x.ts', 'react', 'without a browser'],
  ['src/app/ui/x.ts', 'node:fs/promises', 'in a browser'],
  ['src/app/features/bundle/xWorker.ts', 'src/cli/main.ts', 'in a browser'],
  ['src/app/features/bundle/x.tsx', 'src/engine/generator.ts', 'worker'],
  ['src/main.tsx', 'src/kinds/generators.ts', 'worker'],
  ['src/kinds/san/model/x.ts', 'src/kinds/san/model/x.test.ts', 'test code'],
  ['src/app/ui/x.ts', 'vitest', 'test code'],
  ['src/core/model/x.test.ts', 'src/app/state/store.ts', 'tests of the app'],
  ['e2e/x.spec.ts', 'src/engine/engine.ts', 'built product'],
  ['e2e/x.spec.ts', 'tests/import/runningCluster.ts', 'built product'],
  ['tests/support/folder.ts', 'src/cli/run.ts', 'built product'],
  ['src/app/state/x.ts', 'zustand', 'createStore'],
])('%s must not import %s', (from, to, reason) => {
  expect(importProblems([{ from, to }])).toContainEqual(expect.stringContaining(reason));
});

test('the project has no forbidden import and no cycle', () => {
  const imports = readImports(project);
  expect(imports).toContainEqual({ from: 'src/core/schema.ts', to: 'zod' });
  expect(importProblems(imports)).toEqual([]);
});

test('the linter rejects the clock and randomness in the engine', () => {
  const files = {
    'src/core/simulation/clock.ts': 'export const now = Date.now();\n',
    'src/kinds/drbd/model/clock.ts': 'export const today = new Date();\n',
    'src/templates/production/random.ts': 'export const roll = Math.random();\n',
    'src/bundle/random.ts': 'export const id = crypto.randomUUID();\n',
  };
  const root = scratchProject(files);
  copyFileSync(join(project, '.oxlintrc.json'), join(root, '.oxlintrc.json'));
  const rejected = lint(root, '.').diagnostics.filter(({ code }) => code.includes('no-restricted'));
  expect(rejected.map(({ filename }) => filename).sort()).toEqual(Object.keys(files).sort());
});

test('the import rules, the linter and the compiler take the same folders as pure', () => {
  const folders = readdirSync(join(project, 'src')).filter((name) => !name.includes('.'));
  const foldersOf = (files: string[]) => folders.filter((name) => files.some((file) => file.includes(`src/${name}/`)));
  const pure = folders.filter((name) =>
    /pure/.test(importProblems([{ from: `src/${name}/x.ts`, to: 'node:fs' }]).join()),
  );
  expect(pure).toEqual(expect.arrayContaining(['core', 'convert', 'figures', 'document']));

  const root = scratchProject(
    Object.fromEntries(folders.map((name) => [`src/${name}/x.ts`, 'export const x = Date.now();'])),
  );
  copyFileSync(join(project, '.oxlintrc.json'), join(root, '.oxlintrc.json'));
  const rejected = lint(root, '.').diagnostics.filter(({ code }) => code.includes('no-restricted'));
  expect(foldersOf(rejected.map(({ filename }) => filename)), '.oxlintrc.json').toEqual(pure);

  const tsc = ['node_modules/typescript/bin/tsc', '-p', 'tsconfig.core.json', '--listFilesOnly'];
  const compiled = spawnSync(process.execPath, tsc, { cwd: project, encoding: 'utf8' }).stdout.split('\n');
  const own = compiled.filter((file) => !file.includes('/node_modules/')).map((file) => file.slice(project.length));
  expect(foldersOf(own), 'tsconfig.core.json').toEqual(pure);
  // The types of a package can bring these in.
  expect(compiled.filter((file) => /@types\/node\/|lib\.dom\./.test(file))).toEqual([]);
});

test('the linter reads every source file', () => {
  const sources = readdirSync(join(project, 'src'), { recursive: true, encoding: 'utf8' }).filter((file) =>
    /\.tsx?$/.test(file),
  );
  expect(sources.length).toBeGreaterThan(50);
  expect(lint(project, 'src').number_of_files).toBeGreaterThanOrEqual(sources.length);
});
