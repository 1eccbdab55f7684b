import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { fail, succeed } from '#core/result.ts';
import type { WorkerRequest } from '../workers/workerMessages.ts';
import { createLayoutClient, LAYOUT_TIMEOUT_MS, type LayoutClient, type LayoutPort } from './layoutClient.ts';
import type { LayoutRequest } from './layoutMessages.ts';

class FakeWorker implements LayoutPort {
  onmessage: LayoutPort['onmessage'] = null;
  onerror: LayoutPort['onerror'] = null;
  readonly questions: WorkerRequest<LayoutRequest>[] = [];
  isDead = false;
  postMessage(question: WorkerRequest<LayoutRequest>): void {
    this.questions.push(question);
  }
  terminate(): void {
    this.isDead = true;
  }
  answer(...rankings): void {
    this.onmessage?.({ data: { serial: this.questions.at(-1)?.serial ?? 0, answer: { ask: 'layout', rankings } } });
  }
}

let workers: FakeWorker[];
let client: LayoutClient;
beforeEach(() => {
  vi.useFakeTimers();
  workers = [];
  client = createLayoutClient(() => {
    const worker = new FakeWorker();
    workers.push(worker);
    return worker;
  });
});
afterEach(() => {
  vi.useRealTimers();
});

function worker(at: number): FakeWorker {
  const found = workers[at];
  if (!found) throw new Error(`no worker ${at}`);
  return found;
}

test('is warmed up by the worker that then gets the first request', () => {
  client.prepare();
  client.prepare();
  expect(workers.map(({ questions }) => questions.length)).toEqual([0]);
  void client.rank(['a']);
  expect(workers.map(({ questions }) => questions.length)).toEqual([1]);
});

test('a layout is requested once and then cached', async () => {
  const asked = client.rank(['a']);
  worker(0).answer(succeed([[1]]));
  expect(await asked).toEqual(succeed(new Map([['a', [[1]]]])));
  expect(client.known(['a'])).toEqual(new Map([['a', [[1]]]]));
  expect(await client.rank(['a'])).toEqual(succeed(new Map([['a', [[1]]]])));
  expect(worker(0).questions).toHaveLength(1);
});

test('only the parts that are not cached are requested', async () => {
  const first = client.rank(['a']);
  worker(0).answer(succeed([[1]]));
  await first;
  void client.rank(['a', 'b']);
  expect(worker(0).questions.at(-1)).toMatchObject({ question: { dots: ['b'] } });
});

test('the latest request wins, and one in between is never sent', async () => {
  const oldest = client.rank(['a'], 'figure');
  const middle = client.rank(['b'], 'figure');
  const newest = client.rank(['c'], 'figure');
  expect(await middle).toEqual(fail(undefined));
  worker(0).answer(succeed([[1]]));
  expect(await oldest).toEqual(succeed(new Map([['a', [[1]]]])));
  worker(0).answer(succeed([[3]]));
  expect(await newest).toEqual(succeed(new Map([['c', [[3]]]])));
  expect(worker(0).questions.map((question) => question.serial)).toEqual([1, 3]);
});

test('a hung layout is stopped after five seconds and reported, and a spare worker takes over', async () => {
  const first = client.rank(['warm-up']);
  worker(0).answer(succeed([[1]]));
  await first;
  await vi.advanceTimersByTimeAsync(LAYOUT_TIMEOUT_MS);
  expect(workers, 'none stands by where layouts are quick').toHaveLength(1);
  const hung = client.rank(['hang']);
  await vi.advanceTimersByTimeAsync(300);
  expect(workers).toHaveLength(2);
  await vi.advanceTimersByTimeAsync(LAYOUT_TIMEOUT_MS);
  expect(await hung).toEqual(fail('Diagram layout timed out.'));
  expect(worker(0).isDead).toBe(true);
  const next = client.rank(['b']);
  worker(1).answer(succeed([[2]]));
  expect(await next).toEqual(succeed(new Map([['b', [[2]]]])));
});

test('a newer request does not wait long for a slow one', async () => {
  const slow = client.rank(['slow'], 'figure');
  const newest = client.rank(['new'], 'figure');
  await vi.advanceTimersByTimeAsync(500);
  expect(await slow).toEqual(fail(undefined));
  expect(worker(0).isDead).toBe(true);
  const asked = workers.find((candidate) => !candidate.isDead && candidate.questions.length > 0);
  asked?.answer(succeed([[2]]));
  expect(await newest).toEqual(succeed(new Map([['new', [[2]]]])));
});

test('a crash is reported, and the next request gets a new worker', async () => {
  const lost = client.rank(['a']);
  worker(0).onerror?.(undefined);
  expect(await lost).toEqual(fail('The layout engine crashed.'));
  const next = client.rank(['b']);
  const asked = workers.find((candidate) => !candidate.isDead && candidate.questions.length > 0);
  asked?.answer(succeed([[2]]));
  expect(await next).toEqual(succeed(new Map([['b', [[2]]]])));
});

test('a failed part is reported and requested again the next time', async () => {
  const asked = client.rank(['a', 'b']);
  worker(0).answer(succeed([[1]]), fail('The layout lost 1 boxes.'));
  expect(await asked).toEqual(fail('The layout lost 1 boxes.'));
  void client.rank(['a', 'b']);
  expect(worker(0).questions.at(-1)).toMatchObject({ question: { dots: ['b'] } });
});

test('a late answer to a stopped request is not taken for that of a new one', async () => {
  const slow = client.rank(['slow'], 'figure');
  const answerLate = worker(0).onmessage;
  const newest = client.rank(['new'], 'figure');
  await vi.advanceTimersByTimeAsync(500);
  await slow;
  answerLate?.({ data: { serial: 1, answer: { ask: 'layout', rankings: [succeed([[9]])] } } });
  const asked = workers.find((candidate) => !candidate.isDead && candidate.questions.length > 0);
  asked?.answer(succeed([[2]]));
  expect(await newest).toEqual(succeed(new Map([['new', [[2]]]])));
});

test('the time limit of the first layout starts when Graphviz has loaded', async () => {
  const settled = vi.fn();
  void client.draw('hang').then(settled);
  await vi.advanceTimersByTimeAsync(4 * LAYOUT_TIMEOUT_MS);
  worker(0).onmessage?.({ data: { serial: 1, progress: 'started' } });
  await vi.advanceTimersByTimeAsync(LAYOUT_TIMEOUT_MS - 1);
  expect(settled).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1);
  expect(settled).toHaveBeenCalledWith(fail('Diagram layout timed out.'));
});

test('a worker that fails before its first request gets none', async () => {
  client.prepare();
  worker(0).onerror?.(new Error('It could not be downloaded.'));
  const ranked = client.rank(['graph']);
  worker(1).answer(succeed([[1]]));
  expect([(await ranked).ok, worker(0).isDead, worker(0).questions]).toEqual([true, true, []]);
});
