import { afterEach, expect, test, vi } from 'vitest';
import { registerWorker } from './registerWorker.ts';

const [FIRST, SECOND] = [{}, {}];

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

test.each([
  ['a newer worker is offered', FIRST, SECOND, 1],
  ['the first worker is no update', null, FIRST, 0],
  ['the first worker is no update while WebKit lists it twice', FIRST, FIRST, 0],
])('%s', async (_title, controller, waiting, offers) => {
  const addEventListener = vi.fn();
  const register = async (): Promise<object> => ({ waiting, addEventListener });
  vi.useFakeTimers();
  vi.stubGlobal('addEventListener', addEventListener);
  vi.stubGlobal('document', { baseURI: 'https://example.org/' });
  vi.stubGlobal('navigator', { serviceWorker: { controller, register, addEventListener } });
  const onWaiting = vi.fn();
  await registerWorker({ onWaiting, onReplaced: vi.fn() });
  expect(onWaiting).toHaveBeenCalledTimes(offers);
});
