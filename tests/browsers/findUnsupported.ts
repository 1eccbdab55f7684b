// Finds features that a supported browser lacks, according to MDN.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, relative, resolve, sep } from 'node:path';
import type { CompatData, Identifier } from '@mdn/browser-compat-data';
import { API } from 'typescript/sync';
import { BROWSERS } from '../../vite.browsers.ts';

const { api, css, javascript }: CompatData = createRequire(import.meta.url)('@mdn/browser-compat-data');

/** Features that MDN does not list count as supported. The build adds the prefixes of CSS. */
function isMissing(feature: Identifier | undefined, allowsPrefix = false): boolean {
  const support = feature?.__compat?.support;
  if (!support) return false;
  return Object.entries(BROWSERS).some(([browser, oldest]) => {
    const isAtMost = (version: unknown): boolean =>
      typeof version === 'string' && version.replace('≤', '').localeCompare(oldest, 'en', { numeric: true }) <= 0;
    return ![support[browser] ?? []]
      .flat()
      .some(
        ({ version_added, version_removed, flags, prefix, alternative_name }) =>
          isAtMost(version_added) &&
          !isAtMost(version_removed) &&
          !flags &&
          (allowsPrefix || !(prefix ?? alternative_name)),
      );
  });
}

const childrenOf = (feature: Identifier): [string, Identifier][] =>
  Object.entries(feature).filter(([name]) => name !== '__compat');

const GLOBALS = new Map([api.Window, javascript.builtins, api].flatMap(childrenOf));

/** The members of the supported classes. A missing class is found by its own name, or by the member that returns it. */
const MEMBERS = [...GLOBALS]
  .filter(([, feature]) => !isMissing(feature))
  .flatMap(([owner, feature]) =>
    childrenOf(feature).map(([name, member]) => ({
      owner,
      name: name.replace(/_static$/, ''),
      lacks: isMissing(member),
    })),
  );
const MISSING = new Set([
  ...[...GLOBALS].filter(([, feature]) => isMissing(feature)).map(([name]) => name),
  ...MEMBERS.filter(({ lacks }) => lacks).map(({ owner, name }) => `${owner}.${name}`),
]);

/** The members that are missing from every class that lists them. For a mixin or built code, the name is all that is known. */
const present = new Set(MEMBERS.filter(({ lacks }) => !lacks).map(({ name }) => name));
const ALWAYS_MISSING = new Set(MEMBERS.map(({ name }) => name).filter((name) => !present.has(name)));

/** The missing globals and members that the chosen files of a TypeScript project use: "Element.checkVisibility in src/a.ts". */
export function findInSource(config: string, isChosen: (path: string) => boolean): string[] {
  // The library of ES2023 has no iterator helpers, so the compiler rejects them.
  const suspects = new Set([...MISSING].filter((id) => !/Iterator\./.test(id)).map((id) => id.split('.').at(-1)));
  const compiler = new API();
  try {
    const [{ program, checker }] = compiler.createSnapshot({ openProjects: [resolve(config)] }).getProjects();
    const paths = program.getSourceFileNames().map((file) => relative(dirname(config), file).replaceAll(sep, '/'));
    return paths.filter(isChosen).flatMap((path) => {
      const file = resolve(dirname(config), path);
      const words = [...readFileSync(file, 'utf8').matchAll(/\w+/g)].filter(([word]) => suspects.has(word));
      const symbols = checker.getSymbolAtPosition(
        file,
        words.map(({ index }) => index),
      );
      return [...new Set(symbols)].flatMap((symbol) => {
        if (!symbol?.declarations.some((node) => /\/lib\.[\w.]+\.d\.ts$/.test(node.path))) return [];
        const owner = symbol.getParent()?.name.replace(/Constructor$/, '');
        const id = owner === undefined ? symbol.name : `${owner}.${symbol.name}`;
        const lacks = owner === undefined || GLOBALS.has(owner) ? MISSING.has(id) : ALWAYS_MISSING.has(symbol.name);
        return lacks ? [`${id} in ${path}`] : [];
      });
    });
  } finally {
    compiler.close();
  }
}

const REGEX_FLAGS = { d: 'hasIndices', s: 'dotAll', u: 'unicode', v: 'unicodeSets', y: 'sticky' };

/** The missing features in minified code, which has no types. Short and one-word names are ignored unless the class is named. */
export function findInScript(code: string): string[] {
  const all = (pattern: RegExp): string[] => [...new Set([...code.matchAll(pattern)].map((match) => match[1]))];
  const named = [
    ...all(/(?<![\w$.])([A-Z]\w{2,}\.(?!js\b)\w+)/g).flatMap((id) => [id, id.split('.')[0]]),
    ...all(/\b(?:new |instanceof )([A-Z]\w{3,})/g),
    ...all(/\b(?:window|self|globalThis)\.(\w+)/g),
    ...all(/(?<![\w$.])([a-z]+[A-Z]\w+)\(/g),
    ...all(/\bnavigator\.(\w+)/g).map((name) => `Navigator.${name}`),
    ...all(/\.(?:keys|values|entries)\(\)\.(\w+)\(/g).map((name) => `Iterator.${name}`),
    // The build turns a literal that is too new into a call, which fails all the same.
    ...all(/\bRegExp\(`(?:[^`\\]|\\.)*`,`(\w+)`\)/g).flatMap((flags) =>
      [...flags].map((flag) => `RegExp.${REGEX_FLAGS[flag]}`),
    ),
  ];
  const methods = all(/\.([a-z]+[A-Z]\w+)\(/g).filter((name) => ALWAYS_MISSING.has(name));
  return [...new Set(named.filter((id) => MISSING.has(id))), ...methods.map((name) => `.${name}`)];
}

const FUNCTIONS = new Map([css.types.color, css.types.image, css.types.gradient, css.types].flatMap(childrenOf));

/** The missing at-rules, selectors, properties, keywords and functions in a minified style sheet, except those with a vendor's prefix. */
export function findInStyles(text: string): string[] {
  const all = (pattern: RegExp): string[][] => [...text.matchAll(pattern)].map(([, ...groups]) => groups);
  const selectors = all(/([^{};]+)\{/g).flatMap(([prelude]) => [...prelude.matchAll(/(?<!\\):([a-z][a-z-]*)/g)]);
  const used = [
    ...all(/(?<!\\)@([a-z-]+)/g).map(([name]) => [`@${name}`, css['at-rules'][name]]),
    ...selectors.map(([, name]) => [`:${name}`, css.selectors[name]]),
    ...all(/[{;]([a-z][\w-]*):([^;{}]*)(?=[;}])/g).flatMap(([name, value]) => [
      [name, css.properties[name]],
      ...((isMissing(css.properties[name], true) ? null : value.match(/[a-z-]+\(?/g)) ?? []).map((word) =>
        word.endsWith('(')
          ? [`${word})`, FUNCTIONS.get(word.slice(0, -1))]
          : [`${name}: ${word}`, css.properties[name]?.[word]],
      ),
    ]),
  ];
  return [...new Set(used.filter(([, feature]) => isMissing(feature, true)).map(([name]) => name))];
}
