import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { BROWSERS } from '../../vite.browsers.ts';
import { withFolder, writeTextsTo } from '../support/writeBundle.ts';
import { findInScript, findInSource, findInStyles } from './findUnsupported.ts';

/** Missing features that may be used, by the reason. Look at the use before you add one. */
const IN_SOURCE = {
  'Only a browser with the file picker has a file to write': [
    'FileSystemFileHandle.createWritable in src/platform/fileHandles.ts',
  ],
  'Only a type': [
    'TouchEvent in src/app/features/diagram/attachZoom.ts',
    'TouchEvent in src/app/features/palette/usePaletteDrag.ts',
  ],
};
const IN_SCRIPTS = {
  'The app tests for the file pickers': ['showOpenFilePicker', 'showSaveFilePicker', '.createWritable'],
  'Radix tests for it': ['.checkVisibility'],
  'React tests for them': ['.startViewTransition', 'Navigator.connection'],
  'Zod and fflate test for them': ['.canParse', 'URL.canParse', '.captureStackTrace', 'Error.captureStackTrace'],
  '@noble/hashes tests for them': ['.toHex', 'Uint8Array.fromHex'],
  '@scure/base tests for them': ['.fromBase64', '.toBase64', 'Uint8Array.fromBase64'],
  'Graphviz tests for it': ['Symbol.dispose'],
  'diff tests for it': ['JSON.isRawJSON'],
  'smol-toml uses it only on request': ['Temporal'],
};
const IN_STYLES = {
  'One of several alternatives': ['font-family: ui-monospace', 'text-decoration: dotted'],
  'Only saves time': ['contain-intrinsic-height', 'content-visibility'],
  'Turns off what those browsers do not do': ['forced-color-adjust', 'overflow-anchor'],
  'Only changes the look': ['field-sizing', 'scrollbar-color', 'scrollbar-width', 'text-wrap'],
};

const sorted = (lists: Record<string, string[]> | string[][]): string[] =>
  [...new Set(Object.values(lists).flat())].toSorted();

function findInBuild(extension: string, find: (text: string) => string[]): string[] {
  const files = readdirSync('dist', { recursive: true, encoding: 'utf8' }).filter(
    (path) => path.endsWith(extension) && !/^(api|cli)\b/.test(path),
  );
  return sorted(files.map((path) => find(readFileSync(join('dist', path), 'utf8'))));
}

test('the reference names the oldest browsers', () => {
  const { chrome, edge, firefox, safari } = BROWSERS;
  expect(readFileSync('docs/reference/editor.md', 'utf8')).toContain(
    `Chrome ${chrome}, Edge ${edge}, Firefox ${firefox}, Safari ${safari}, or newer`,
  );
});

test('the source uses only what the oldest browsers have', () => {
  // The compiler keeps the engine to ES2023, without the DOM.
  const found = findInSource('tsconfig.source.json', (path) => /^src\/(app\/|platform\/|\w+\.tsx$)/.test(path));
  expect(found.toSorted()).toEqual(sorted(IN_SOURCE));
});

test('the built scripts, with their libraries, use only what the oldest browsers have', () => {
  expect(findInBuild('.js', findInScript)).toEqual(sorted(IN_SCRIPTS));
});

test('the built styles use only what the oldest browsers have', () => {
  expect(findInBuild('.css', findInStyles)).toEqual(sorted(IN_STYLES));
});

test('in source code, a member is told from one of the same name by its type', () => {
  const code = `/* Größe */ document.body.checkVisibility(); requestIdleCallback(() => {}); URL.canParse('');
    Object.groupBy([], String); new Set().union(new Set()); document.body.popover;
    [].toSpliced(0); document.adoptedStyleSheets; ({ popover: 1 }).popover;`;
  const found = withFolder((folder) => {
    writeTextsTo(folder, [
      { path: 'a.ts', text: code, executable: false },
      { path: 'tsconfig.json', text: '{ "compilerOptions": { "lib": ["ESNext", "DOM"] } }', executable: false },
    ]);
    return findInSource(join(folder, 'tsconfig.json'), (path) => path === 'a.ts');
  });
  expect(found.map((use) => use.replace(/^\w+\.| in a.ts$/g, '')).join(' ')).toBe(
    'checkVisibility requestIdleCallback canParse groupBy union popover',
  );
});

test.each([
  ['e.checkVisibility()', ['.checkVisibility']],
  ['requestIdleCallback(e)', ['requestIdleCallback']],
  ['Object.groupBy(e,t)', ['Object.groupBy', '.groupBy']],
  ['e.values().map(t)', ['Iterator.map']],
  ['e.isSubsetOf(t)', ['.isSubsetOf']],
  ['RegExp(`[a--b]`,`gv`)', ['RegExp.unicodeSets']],
  ['e.toSpliced(1),Object.values(e).map(t),RegExp(`a`,`du`)', []],
])('the script %s lacks %j', (code, missing) => {
  expect(findInScript(code)).toEqual(missing);
});

test('new selectors, at-rules, properties, keywords and functions are found in styles', () => {
  const styles = '@starting-style{a:user-invalid:has(b){zoom:2;display:math;color:light-dark(red,blue);gap:0}}';
  expect(findInStyles(styles)).toEqual(['@starting-style', ':user-invalid', 'display: math', 'light-dark()']);
});
