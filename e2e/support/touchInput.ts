import { expect, type CDPSession, type Locator, type Page } from '@playwright/test';
import { testIds } from '../../src/app/ui/testIds.ts';
import { waitForFrames } from './frames.ts';
import type { Point } from './gestures.ts';

/** Fingers on a touch screen, as the browser's own protocol makes them. */
export class Fingers {
  private readonly page: Page;
  private readonly session: CDPSession;

  private constructor(page: Page, session: CDPSession) {
    this.page = page;
    this.session = session;
  }

  /** For a page of a context that has a touch screen. */
  static async on(page: Page): Promise<Fingers> {
    return new Fingers(page, await page.context().newCDPSession(page));
  }

  async tap(at: Point): Promise<void> {
    await this.send('touchStart', [at]);
    await this.lift();
  }

  /** A long press: the finger stays down until the context menu opens. */
  async hold(at: Point): Promise<void> {
    await this.send('touchStart', [at]);
    await expect(this.page.locator(`[data-test="${testIds.menu}"]`)).toBeVisible();
    await this.lift();
  }

  /** Drags one finger. With `restUntil`, the finger first rests until that element is visible. */
  async drag(from: Point, to: Point, restUntil?: Locator): Promise<void> {
    await this.carry(from, to, restUntil);
    await this.lift();
  }

  /** The same, but the finger stays down: what is shown while something is dragged can be looked at. */
  async carry(from: Point, to: Point, restUntil?: Locator): Promise<void> {
    await this.move([from], [to], restUntil);
  }

  /** Lifts all fingers. */
  async lift(): Promise<void> {
    await this.send('touchEnd', []);
  }

  /** The system takes the finger away, for a gesture of its own. */
  async cancel(): Promise<void> {
    await this.send('touchCancel', []);
  }

  /** Lays a second finger down beside one that is down already, and moves both apart. */
  async join(at: Point, second: Point): Promise<void> {
    await this.move(
      [at, second],
      [
        { x: at.x - 30, y: at.y },
        { x: second.x + 30, y: second.y },
      ],
    );
  }

  /** Lifts the second of two fingers, and moves the first on. */
  async goOn(from: Point, to: Point): Promise<void> {
    await this.send('touchEnd', [from], 1);
    await this.follow([from], [to]);
  }

  /** Two fingers move apart, from a distance to another in pixels, and their middle from a place to another. */
  async pinch(from: Point, to: Point, distances: readonly [number, number]): Promise<void> {
    const pair = ({ x, y }: Point, distance: number): Point[] => [
      { x: x - distance / 2, y },
      { x: x + distance / 2, y },
    ];
    await this.move(pair(from, distances[0]), pair(to, distances[1]));
    await this.lift();
  }

  private async move(from: readonly Point[], to: readonly Point[], restUntil?: Locator): Promise<void> {
    await this.send('touchStart', from);
    if (restUntil) await expect(restUntil).toBeVisible();
    await this.follow(from, to);
  }

  /** Fingers that are down move. */
  private async follow(from: readonly Point[], to: readonly Point[]): Promise<void> {
    const steps = 6;
    for (let step = 1; step <= steps; step += 1) {
      const points = from.map((start, at) => {
        const end = to[at] ?? start;
        return { x: start.x + ((end.x - start.x) * step) / steps, y: start.y + ((end.y - start.y) * step) / steps };
      });
      await this.send('touchMove', points);
      await waitForFrames(this.page, 1);
    }
    // Lifted while it moves, a finger throws what lies under it; the browser would take the next tap for the one that stops that.
    await waitForFrames(this.page, 5);
  }

  /** Of a `touchEnd` the points are the fingers that are lifted; none means all. */
  private async send(
    type: 'touchStart' | 'touchMove' | 'touchEnd' | 'touchCancel',
    points: readonly Point[],
    firstId = 0,
  ): Promise<void> {
    await this.session.send('Input.dispatchTouchEvent', {
      type,
      touchPoints: points.map(({ x, y }, at) => ({ x: Math.round(x), y: Math.round(y), id: firstId + at })),
    });
  }
}
