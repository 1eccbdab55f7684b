import type { WorkerMessage, WorkerRequest } from './workerMessages.ts';

/** The part of the Worker interface that is used here, so that tests can fake it. */
export interface WorkerPort<Question, Answer, Progress = never> {
  postMessage(asked: WorkerRequest<Question>): void;
  terminate(): void;
  onmessage: ((event: { readonly data: WorkerMessage<Answer, Progress> }) => void) | null;
  onerror: ((event: unknown) => void) | null;
}

/** The callbacks for the replies to a request. */
export interface Listener<Answer, Progress = never> {
  onReply(reply: WorkerMessage<Answer, Progress>): void;
  onCrash(): void;
}

/** One active worker. During a slow request a spare is started, so that a hung worker can be replaced without delay. */
export interface WorkerPool<Question, Answer, Progress = never> {
  /** Starts the first worker ahead of the first request. */
  prepare(): void;
  ask(asked: WorkerRequest<Question>, listener: Listener<Answer, Progress>): void;
  /** Terminates the active worker. The spare takes over or, if there is none, the next request starts a new worker. */
  replace(): void;
}

/**
 * Creates a pool whose worker starts at `prepare` or at the first request. For workers that warm up slowly, a request that takes longer than
 * `spareAfter` ms starts a spare. The first request is exempt, because it includes the warm-up.
 */
export function createWorkerPool<Question, Answer, Progress = never>(
  spawn: () => WorkerPort<Question, Answer, Progress>,
  { spareAfter }: { readonly spareAfter?: number } = {},
): WorkerPool<Question, Answer, Progress> {
  let current: WorkerPort<Question, Answer, Progress> | undefined;
  let spare: WorkerPort<Question, Answer, Progress> | undefined;
  let warm: WorkerPort<Question, Answer, Progress> | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  // A worker that fails before its first request, as when it cannot be downloaded, would never reply to it.
  const spawnAhead = (): WorkerPort<Question, Answer, Progress> => {
    const worker = spawn();
    worker.onerror = () => {
      worker.terminate();
      if (current === worker) current = undefined;
      if (spare === worker) spare = undefined;
    };
    return worker;
  };
  return {
    prepare: () => {
      current ??= spawnAhead();
    },
    ask: (asked, listener) => {
      if (!current) [current, spare] = [spare ?? spawn(), undefined];
      const worker = current;
      clearTimeout(timer);
      if (spareAfter !== undefined && worker === warm) timer = setTimeout(() => (spare ??= spawnAhead()), spareAfter);
      worker.onmessage = ({ data }) => {
        clearTimeout(timer);
        warm = worker;
        listener.onReply(data);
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
      // Start another spare now: if the new worker hangs too, a spare started later would not be warmed up in time.
      spare = spareAfter === undefined ? undefined : spawnAhead();
    },
  };
}
