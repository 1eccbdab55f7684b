import { fileURLToPath } from 'node:url';
import type { Browser } from '@playwright/test';
import { timeKey } from './timeKey.ts';

/** What an online DOT editor does on each change: Graphviz lays out the whole graph on the main thread, and `innerHTML` shows it. */
export interface Baseline {
  /** Milliseconds from a key to the end of the frame that shows the graph. */
  show(dot: string): Promise<number>;
  close(): Promise<void>;
}

/** The globals of the page below. */
interface BaselineWindow {
  next: { readonly dot: string; readonly serial: number };
  isReady: boolean;
}

/** The SVG keeps its natural size, so the browser paints only the corner that is in view. */
const PAGE = `<!doctype html>
<body style="margin: 0; overflow: hidden"><div id="graph"></div>
<script type="module">
  import { Graphviz } from './graphviz.js';
  const graphviz = await Graphviz.load();
  addEventListener('keydown', () => {
    graph.innerHTML = graphviz.layout(next.dot, 'svg', 'dot');
    graph.dataset.serial = next.serial;
  });
  window.isReady = true;
</script>`;

export async function openBaseline(browser: Browser, url: string): Promise<Baseline> {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  const page = await context.newPage();
  const path = fileURLToPath(import.meta.resolve('@hpcc-js/wasm/graphviz'));
  await page.route(`${url}baseline/`, (route) => route.fulfill({ contentType: 'text/html', body: PAGE }));
  await page.route(`${url}baseline/graphviz.js`, (route) => route.fulfill({ contentType: 'text/javascript', path }));
  await page.goto(`${url}baseline/`);
  await page.waitForFunction(() => (globalThis as unknown as BaselineWindow).isReady);
  let serial = 0;
  return {
    show: async (dot) => {
      serial += 1;
      await page.evaluate((next) => void ((globalThis as unknown as BaselineWindow).next = next), { dot, serial });
      const selector = `[data-serial="${serial}"] > svg:has(.node)`;
      return (await timeKey(page, 'x', { selector, change: 1 })).finished;
    },
    close: () => context.close(),
  };
}
