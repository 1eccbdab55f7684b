// Playwright drives only its own patched WebKit, so the system's WebKitGTK is driven through WebDriver.
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { expect } from '@playwright/test';
import { LONGEST_WAIT_MS } from '../../tests/support/longestWait.ts';
import { findFreePort } from './freePort.ts';

/** The WebDriver codes of keys. */
export const KEYS = { shift: '\uE008', alt: '\uE00A', escape: '\uE00C' };

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** One window of WebKitGTK's MiniBrowser. */
export class WebKit {
  private readonly url: string;

  constructor(url: string) {
    this.url = url;
  }

  async send(path: string, body?: object) {
    const response = await fetch(this.url + path, {
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
      signal: AbortSignal.timeout(LONGEST_WAIT_MS),
    });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`WebDriver ${path}: ${value.error} ${value.message}`);
    return value;
  }

  evaluate<Args extends unknown[], Value>(script: (...args: Args) => Value, ...args: Args): Promise<Awaited<Value>> {
    return this.send('/execute/sync', { script: `return (${String(script)})(...arguments)`, args });
  }

  /** Waits until an element whose label or text matches is at rest, and returns its middle. */
  async find(selector: string, name = /^/): Promise<Point> {
    let point: Point | null = null;
    const isAtRest = async (): Promise<boolean> => {
      const before = point;
      point = await this.evaluate(middleOf, selector, name.source);
      return point !== null && point.x === before?.x && point.y === before.y;
    };
    await expect.poll(isAtRest, { message: `${selector} ${name}`, intervals: [100] }).toBe(true);
    return point!;
  }

  async click(selector: string, name?: RegExp): Promise<void> {
    await this.drag(await this.find(selector, name));
  }

  async drag(from: Point, to?: Point): Promise<void> {
    const way = to
      ? [0.1, 0.5, 0.9, 1].map((part) => ({ x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part }))
      : [];
    await this.point(moveTo(from), { type: 'pointerDown', button: 0 }, ...way.map(moveTo), {
      type: 'pointerUp',
      button: 0,
    });
  }

  /** Presses the keys together. */
  async press(...keys: string[]): Promise<void> {
    const actions = [
      ...keys.map((value) => ({ type: 'keyDown', value })),
      ...keys.toReversed().map((value) => ({ type: 'keyUp', value })),
    ];
    await this.send('/actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  }

  private async point(...actions: object[]): Promise<void> {
    await this.send('/actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
  }
}

const moveTo = ({ x, y }: Point): object => ({ type: 'pointerMove', x: Math.round(x), y: Math.round(y), duration: 50 });

/** Runs in the page. */
function middleOf(selector: string, name: string): Point | null {
  const element = [...document.querySelectorAll(selector)].find(
    (one) => one.getClientRects().length > 0 && new RegExp(name).test((one.ariaLabel ?? one.textContent).trim()),
  );
  if (!element) return null;
  if (element instanceof HTMLElement) element.scrollIntoView({ block: 'nearest' });
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Runs `use` with a browser on a display of its own. Its profile and its downloads are in `home`. */
export async function withWebKit(driver: string, home: string, use: (browser: WebKit) => Promise<void>): Promise<void> {
  const screen = spawn('Xvfb', ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1440x1000x24'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  let server: ChildProcess | undefined;
  try {
    const [display] = await once(screen.stdout, 'data');
    const port = await findFreePort();
    server = spawn(driver, ['--host=127.0.0.1', `--port=${port}`], {
      // A process group, so that the browser ends with it.
      detached: true,
      stdio: 'ignore',
      env: {
        PATH: process.env['PATH'],
        HOME: home,
        LANG: 'C.UTF-8',
        DISPLAY: `:${String(display).trim()}`,
        WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      },
    });
    const url = `http://127.0.0.1:${port}`;
    await expect(() => new WebKit(url).send('/status')).toPass();
    const { sessionId } = await new WebKit(url).send('/session', { capabilities: {} });
    const browser = new WebKit(`${url}/session/${sessionId}`);
    await browser.send('/window/rect', { width: 1440, height: 1000 });
    await use(browser);
  } finally {
    if (server?.pid) process.kill(-server.pid, 'SIGKILL');
    screen.kill();
  }
}
