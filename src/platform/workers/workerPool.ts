import type { WorkerMessage, WorkerRequest } from './workerMessages.ts';

/** As much of a Worker as is needed here, so that tests can stand in for it. */
export interface WorkerPort<Question, Answer, Progress = never> {
  postMessage(asked: WorkerRequest<Question>): void;
  terminate(): void;
  onmessage: ((event: { readonly data: WorkerMessage<Answer, Progress> }) => void) | null;
  onerror: ((event: unknown) => void) | null;
}

/** What comes back for a question. */
export interface Listener<Answer, Progress = never> {
  onTold(told: WorkerMessage<Answer, Progress>): void;
  onCrash(): void;
}

/** One worker at work. Where it is at work for long, another one is started, so that stopping a hung one costs nothing. */
export interface WorkerPool<Question, Answer, Progress = never> {
  /** Starts the first worker before there is a question. */
  prepare(): void;
  ask(asked: WorkerRequest<Question>, listener: Listener<Answer, Progress>): void;
  /** Stops the worker at work; the spare one or, once it is asked, a new one takes its place. */
  replace(): void;
}

/**
 * Starts the first worker with the first question, if it was not prepared. `spareAfter`: for engines that are slow to warm
 * up, the milliseconds after which a question is one that may hang; the first one has the warming up in it, and does not count.
 */
export function createWorkerPool<Question, Answer, Progress = never>(
  spawn: () => WorkerPort<Question, Answer, Progress>,
  { spareAfter }: { readonly spareAfter?: number } = {},
): WorkerPool<Question, Answer, Progress> {
  let current: WorkerPort<Question, Answer, Progress> | undefined;
  let spare: WorkerPort<Question, Answer, Progress> | undefined;
  let warm: WorkerPort<Question, Answer, Progress> | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  return {
    prepare: () => {
      current ??= spawn();
    },
    ask: (asked, listener) => {
      if (!current) [current, spare] = [spare ?? spawn(), undefined];
      const worker = current;
      clearTimeout(timer);
      if (spareAfter !== undefined && worker === warm) timer = setTimeout(() => (spare ??= spawn()), spareAfter);
      worker.onmessage = ({ data }) => {
        clearTimeout(timer);
        warm = worker;
        listener.onTold(data);
      };
      worker.onerror = () => listener.onCrash();
      worker.postMessage(asked);
    },
    replace: () => {
      clearTimeout(timer);
      if (current) {
        current.onmessage = null;
        current.onerror = null;
        current.terminate();
      }
      current = spare;
      // Who is stopped once may be stopped again, before the next one has warmed up.
      spare = spareAfter === undefined ? undefined : spawn();
    },
  };
}
