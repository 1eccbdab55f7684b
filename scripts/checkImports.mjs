// Checks the imports of src, e2e and lab against importRules.mjs. Type imports and dynamic imports count.
// dependency-cruiser cannot replace this: it does not support TypeScript 7, and its swc parser fails on TSX.
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { parseSync } from 'oxc-parser';
import { E2E_HELPERS, isTest, LAYERS, RESTRICTIONS, TEST_RESTRICTIONS } from './importRules.mjs';

/** All imports below `root` as `{ from, to }`: paths relative to `root`, or a package name. */
export function readImports(root) {
  const files = ['src', 'e2e', 'lab', 'tests'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true })
      .filter((path) => /\.tsx?$/.test(path))
      .map((path) => posix.join(folder, ...path.split(sep)))
      .filter((file) => folder !== 'tests' || E2E_HELPERS.test(file)),
  );
  return files.flatMap((from) =>
    specifiersIn(from, readFileSync(join(root, from), 'utf8')).map((specifier) => ({
      from,
      to: resolve(specifier.replace(/\?.*/, ''), from),
    })),
  );
}

/** `#` starts one of the `imports` of package.json. */
function resolve(specifier, from) {
  if (specifier.startsWith('#')) return specifier.replace(/^#(?=tests\/)/, '').replace('#', 'src/');
  return specifier.startsWith('.') ? posix.join(posix.dirname(from), specifier) : specifier;
}

function specifiersIn(file, text) {
  const { staticImports, staticExports, dynamicImports } = parseSync(file, text).module;
  const requests = [...staticImports, ...staticExports.flatMap(({ entries }) => entries)].flatMap(
    ({ moduleRequest }) => moduleRequest?.value ?? [],
  );
  const dynamic = dynamicImports.map(({ moduleRequest }) => text.slice(moduleRequest.start + 1, moduleRequest.end - 1));
  return [...new Set([...requests, ...dynamic])];
}

/** One message for each forbidden import and for each cycle. */
export function importProblems(imports) {
  const forbidden = imports.flatMap(({ from, to }) =>
    (isTest(from) ? TEST_RESTRICTIONS : RESTRICTIONS)
      .filter((rule) => rule.from.test(from) && rule.to.test(to) && !rule.except?.(from, to))
      .map(({ reason }) => `${from} imports ${to}: ${reason}`),
  );
  const edges = imports.filter(({ from, to }) => !isTest(from) && to.startsWith('src/')).map(siblingEdge);
  return [...forbidden, ...edges.flatMap(layerProblems), ...cycleProblems(edges)];
}

/** An import as a dependency between two entries, files or folders, of the deepest folder that contains both ends. */
function siblingEdge({ from, to }) {
  const [source, target] = [from.split('/'), to.split('/')];
  const depth = source.findIndex((name, at) => name !== target[at]);
  return { from, to, parent: source.slice(0, depth).join('/'), source: source[depth], target: target[depth] };
}

function layerProblems({ from, to, parent, source, target }) {
  const layers = LAYERS[parent] ?? LAYERS[parent.replace(/[^/]+$/, '*')];
  const folders = [source, target].filter((name) => !name.includes('.'));
  if (!layers) return [];
  const ranks = folders.map((name) => layers.findIndex((layer) => [layer].flat().includes(name)));
  if (ranks.includes(-1))
    return [`${from} imports ${to}: ${parent}/${folders[ranks.indexOf(-1)]} has no layer in scripts/importRules.mjs`];
  return ranks[0] <= ranks[1] ? [`${from} imports ${to}: ${target} is not in a layer below ${source}`] : [];
}

function cycleProblems(edges) {
  const graph = new Map();
  for (const edge of edges) {
    const node = `${edge.parent}/${edge.source}`;
    graph.set(node, (graph.get(node) ?? new Map()).set(`${edge.parent}/${edge.target}`, edge));
  }
  const problems = [];
  const finished = new Set();
  const visit = (node, path) => {
    if (path.includes(node)) {
      const cycle = [...path.slice(path.indexOf(node)), node];
      const steps = cycle.slice(1).map((next, at) => graph.get(cycle[at]).get(next));
      problems.push(
        [`cycle: ${cycle.join(' -> ')}`, ...steps.map(({ from, to }) => `  ${from} imports ${to}`)].join('\n'),
      );
    } else if (!finished.has(node)) {
      for (const next of graph.get(node)?.keys() ?? []) visit(next, [...path, node]);
      finished.add(node);
    }
  };
  for (const node of graph.keys()) visit(node, []);
  return problems;
}
