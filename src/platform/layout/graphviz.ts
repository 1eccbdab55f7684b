import { Graphviz } from '@hpcc-js/wasm/graphviz';
import { typefaceOf } from '#formats/fonts.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { readGraphviz, type GraphvizPicture } from '#diagram/drawing/readGraphviz.ts';
import type { Ranking } from '#diagram/layout/layout.ts';

/** Graphviz's captured console output, the only place where it reports the line of a syntax error. */
const said: string[] = [];
let loading: Promise<Graphviz> | undefined;

/** The Graphviz instance of this thread, loaded on first use. */
export function loadGraphviz(): Promise<Graphviz> {
  return (loading ??= loadListening());
}

/** Loads a new instance. After a WebAssembly trap, the old one may keep returning wrong results. */
export function freshGraphviz(): Promise<Graphviz> {
  loading = undefined;
  return loadGraphviz();
}

/** Returns and clears the error lines that Graphviz has logged since the last call. */
export function drainErrors(): string[] {
  return said.splice(0).map((line) =>
    line
      .replace(/^Error: /, '')
      .replace(/\s+/g, ' ')
      .trim(),
  );
}

/** Loads Graphviz so that its errors are captured. It takes a reference to `console.error` while it loads, and keeps it. */
async function loadListening(): Promise<Graphviz> {
  // An existing instance would keep logging to the handler that it was loaded with.
  Graphviz.unload();
  const terminal = globalThis.console;
  const { error } = terminal;
  terminal.error = (...words: readonly unknown[]) => {
    said.push(words.join(' '));
    said.splice(0, said.length - 20);
  };
  try {
    return withOwnWidths(await Graphviz.load());
  } finally {
    terminal.error = error;
  }
}

/**
 * In a browser, the library measures text with the fonts of that machine, and has no option against it. Graphviz's own widths
 * give the same picture in every browser and from the command.
 */
function withOwnWidths(graphviz: Graphviz): Graphviz {
  const { CGraphviz } = graphviz['_module'] as { CGraphviz: { setTextMeasurer: (measure: undefined) => void } };
  CGraphviz.setTextMeasurer(undefined);
  return graphviz;
}

/** With more connections among the boxes of one frame, Graphviz can take minutes. */
export const MAX_RANKED_EDGES = 2_000;

/** Lets Graphviz rank and order a graph whose nodes are numbers. */
export async function rankGraph(dot: string): Promise<Result<Ranking, string>> {
  const edges = dot.split('->').length - 1;
  if (edges > MAX_RANKED_EDGES) {
    return fail(
      `The diagram is too large to lay out: ${edges} connections join the boxes of one frame or page, and the limit is ${MAX_RANKED_EDGES}. Group the boxes into frames, or show a selection of them.`,
    );
  }
  return withGraphviz((graphviz) => {
    const nodes = [...graphviz.layout(dot, 'plain', 'dot').matchAll(/^node (\d+) (\S+) (\S+)/gm)].map(
      ([, id, x, y]) => ({ id: Number(id), x: Number(x), y: Number(y) }),
    );
    if (nodes.length === 0) throw new Error('Graphviz returned no layout.');
    const ranks = groupBy(
      nodes.sort((a, b) => b.y - a.y || a.x - b.x),
      ({ y }) => y,
    );
    return [...ranks.values()].map((rank) => rank.map(({ id }) => id));
  });
}

/** Lets Graphviz lay out and draw a whole graph. */
export async function drawDot(dot: string): Promise<Result<GraphvizPicture, string>> {
  const edges = dot.split(' -> ').length - 1;
  if (edges > MAX_RANKED_EDGES) {
    return fail(
      `The diagram is too large for Graphviz: it has ${edges} edges, and the limit is ${MAX_RANKED_EDGES}. Use the Workbench style, or show a selection.`,
    );
  }
  return withGraphviz((graphviz) => readGraphviz(graphviz.layout(withKnownFont(dot), 'svg', 'dot')));
}

/** This build measures a font that it does not know as Times, which is narrow. Only the three default statements name a font. */
function withKnownFont(dot: string): string {
  return dot.replace(
    /^( {4}(?:graph|node|edge) \[fontname=)(?:"([^"]*)"|(\w+))/gm,
    (_match, start: string, quoted?: string, plain = '') => `${start}"${typefaceOf(quoted ?? plain).measuredAs}"`,
  );
}

/** An instance that has failed is not reused. */
async function withGraphviz<T>(run: (graphviz: Graphviz) => T): Promise<Result<T, string>> {
  try {
    return succeed(run(await loadGraphviz()));
  } catch (error) {
    loading = undefined;
    return fail(`Diagram layout failed. ${error instanceof Error ? error.message : String(error)}`);
  }
}
