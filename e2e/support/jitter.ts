// QUORATE_JITTER=true delays the page's asynchronous steps at random, as a busy machine does. A test that fails only then has a race.
import type { BrowserContext } from '@playwright/test';

export const hasJitter = process.env['QUORATE_JITTER'] === 'true';

export async function addJitter(context: BrowserContext): Promise<void> {
  await context.route('**/assets/*.js', async (route) => {
    if (Math.random() < 0.15) await new Promise((resolve) => setTimeout(resolve, Math.random() * 500));
    await route.fallback();
  });
  await context.addInitScript(delayMessagesAndFiles);
}

/** Runs in the page. */
function delayMessagesAndFiles(): void {
  // A test may replace the timers later.
  const wait = setTimeout.bind(window);
  const pause = (longest: number) => new Promise((resolve) => wait(resolve, Math.random() ** 3 * longest));

  // React schedules effects and transitions through one message port. The rules use a new port for each slice of their
  // work, and would take minutes, so the first message of a port is not delayed.
  for (const [{ prototype }, longest] of [
    [MessagePort, 120],
    [Worker, 500],
  ] as const) {
    const post = Reflect.get(prototype, 'postMessage');
    const queues = new WeakMap<object, Promise<unknown>>();
    Reflect.set(prototype, 'postMessage', function (this: object, ...args: unknown[]) {
      const earlier = queues.get(this);
      const due = Promise.all(earlier ? [earlier, pause(longest)] : []);
      queues.set(
        this,
        due.then(() => Reflect.apply(post, this, args)),
      );
    });
  }

  for (const method of ['text', 'arrayBuffer']) {
    const read = Reflect.get(Blob.prototype, method);
    Reflect.set(Blob.prototype, method, function (this: Blob) {
      return pause(700).then(() => Reflect.apply(read, this, []));
    });
  }
}
