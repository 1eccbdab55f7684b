import { expect, test } from 'vitest';
import { createLatestQueue, type LatestQueue } from './latestQueue.ts';
import type { WorkerMessage, WorkerRequest } from './workerMessages.ts';
import { createWorkerPool, type WorkerPort } from './workerPool.ts';

class FakeWorker implements WorkerPort<string, number, string> {
  onmessage: WorkerPort<string, number, string>['onmessage'] = null;
  onerror: WorkerPort<string, number, string>['onerror'] = null;
  readonly questions: WorkerRequest<string>[] = [];
  postMessage(asked: WorkerRequest<string>): void {
    this.questions.push(asked);
  }
  terminate(): void {
    this.onmessage = null;
  }
  report(reply: WorkerMessage<number, string>): void {
    this.onmessage?.({ data: reply });
  }
}

const workers: FakeWorker[] = [];
function freshQueue(spareAfter?: number): LatestQueue<string, number, string> {
  workers.length = 0;
  const spawn = (): FakeWorker => {
    const worker = new FakeWorker();
    workers.push(worker);
    return worker;
  };
  const limits = { longest: 1000, tooLong: 'too long', crashed: 'crashed' };
  return createLatestQueue(createWorkerPool(spawn, spareAfter === undefined ? {} : { spareAfter }), limits);
}

test('progress is reported before the answer, and only for the running request', async () => {
  const queue = freshQueue();
  const reply: string[] = [];
  const asked = queue.submit('a', { onProgress: (progress) => reply.push(progress) });
  workers[0]?.report({ serial: 1, progress: 'half' });
  workers[0]?.report({ serial: 7, progress: 'of another' });
  workers[0]?.report({ serial: 1, answer: 0 });
  workers[0]?.report({ serial: 1, progress: 'late' });
  expect(await asked).toEqual({ answer: 0 });
  expect(reply).toEqual(['half']);
});

test('without a spare, one worker serves all requests, and a crashed one is replaced on demand', async () => {
  const queue = freshQueue();
  const first = queue.submit('a');
  workers[0]?.report({ serial: 1, answer: 1 });
  await first;
  const second = queue.submit('b');
  expect(workers).toHaveLength(1);
  workers[0]?.onerror?.(undefined);
  expect(await second).toEqual({ problem: 'crashed' });
  expect(workers).toHaveLength(1);
  void queue.submit('c');
  expect(workers).toHaveLength(2);
  expect(workers[1]?.questions).toEqual([{ serial: 3, question: 'c' }]);
});

test('a newer request supersedes only those of the same asker, and never one without an asker', async () => {
  const queue = freshQueue();
  const running = queue.submit('picture', { asker: 'figure' });
  const zip = queue.submit('zip');
  const old = queue.submit('old', { asker: 'view' });
  const newest = queue.submit('new', { asker: 'view' });
  expect(await old).toEqual({});
  for (const serial of [1, 2, 4]) workers[0]?.report({ serial, answer: serial });
  expect([await running, await zip, await newest]).toEqual([{ answer: 1 }, { answer: 2 }, { answer: 4 }]);
  expect(workers).toHaveLength(1);
});

test('a canceled request leaves the queue, and ends the worker only if it is running', async () => {
  const queue = freshQueue();
  const [first, second] = [new AbortController(), new AbortController()];
  const asked = [queue.submit('running', first), queue.submit('waiting', second), queue.submit('kept')];
  second.abort();
  expect(workers).toHaveLength(1);
  first.abort();
  expect(workers[1]?.questions).toEqual([{ serial: 3, question: 'kept' }]);
  workers[1]?.report({ serial: 3, answer: 3 });
  expect(await Promise.all(asked)).toEqual([{}, {}, { answer: 3 }]);
  expect(await queue.submit('late', first)).toEqual({});
});

test('the spare started after a first crash gets the next request', async () => {
  const queue = freshQueue(100);
  const crashed = queue.submit('a');
  workers[0]?.onerror?.(undefined);
  await crashed;
  expect(workers).toHaveLength(2);
  void queue.submit('b');
  expect(workers).toHaveLength(2);
  expect(workers[1]?.questions).toEqual([{ serial: 2, question: 'b' }]);
});
