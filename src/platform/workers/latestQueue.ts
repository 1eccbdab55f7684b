import type { WorkerRequest } from './workerMessages.ts';
import type { WorkerPool } from './workerPool.ts';

/** How long a new request waits for a superseded request to finish, in milliseconds, before the worker is replaced. */
const GRACE_MS = 400;

/** The result of a request: an answer, an error message, or neither if a newer request superseded it. */
export interface Outcome<Answer> {
  readonly answer?: Answer;
  readonly problem?: string;
}

export interface PendingRequest<Progress = never> {
  /** Identifies the caller. A newer request from the same caller supersedes this one. Without it, the request is never superseded. */
  readonly asker?: string | undefined;
  readonly onProgress?: ((progress: Progress) => void) | undefined;
  /** Cancels the request, and ends the worker if that is working on it. The outcome is that of a superseded request. */
  readonly signal?: AbortSignal | undefined;
}

/** Runs one request at a time, and keeps only the latest waiting request of each caller. */
export interface LatestQueue<Question, Answer, Progress = never> {
  submit(question: Question, asking?: PendingRequest<Progress>): Promise<Outcome<Answer>>;
  /** Whether a request waits for the first worker to start. */
  isStarting(): boolean;
}

/** The timeout in milliseconds, and the error messages for a timeout and a crash. */
export interface QueueLimits {
  readonly longest: number;
  /** Replaces `longest` until a worker first replies, because its code may still be downloading. Such a worker reports progress when it starts. */
  readonly longestStart?: number;
  readonly tooLong: string;
  readonly crashed: string;
}

interface Pending<Question, Answer, Progress> {
  readonly asked: WorkerRequest<Question>;
  readonly asker: string | undefined;
  report(progress: Progress): void;
  settle(outcome: Outcome<Answer>): void;
}

/** Creates a queue in front of a worker pool. A request that times out gets its worker replaced. */
export function createLatestQueue<Question, Answer, Progress = never>(
  pool: WorkerPool<Question, Answer, Progress>,
  { longest, longestStart = longest, tooLong, crashed }: QueueLimits,
): LatestQueue<Question, Answer, Progress> {
  let serial = 0;
  let hasStarted = longestStart === longest;
  let running: { readonly pending: Pending<Question, Answer, Progress>; readonly startedAt: number } | undefined;
  let waiting: readonly Pending<Question, Answer, Progress>[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;

  const finish = (outcome: Outcome<Answer>): void => {
    clearTimeout(timer);
    const done = running?.pending;
    running = undefined;
    if (outcome.answer === undefined) pool.replace();
    done?.settle(outcome);
    const [next, ...others] = waiting;
    waiting = others;
    if (next) start(next);
  };
  const start = (pending: Pending<Question, Answer, Progress>): void => {
    running = { pending, startedAt: Date.now() };
    const startClock = (): void => {
      clearTimeout(timer);
      timer = setTimeout(() => finish({ problem: tooLong }), hasStarted ? longest : longestStart);
    };
    startClock();
    pool.ask(pending.asked, {
      onReply: (reply) => {
        if (running?.pending !== pending || reply.serial !== pending.asked.serial) return;
        if (!hasStarted) {
          hasStarted = true;
          startClock();
        }
        if ('answer' in reply) finish({ answer: reply.answer });
        else pending.report(reply.progress);
      },
      onCrash: () => {
        if (running?.pending === pending) finish({ problem: crashed });
      },
    });
  };
  const enter = (pending: Pending<Question, Answer, Progress>): void => {
    if (!running) {
      start(pending);
      return;
    }
    const isOld = ({ asker }: Pending<Question, Answer, Progress>): boolean =>
      asker !== undefined && asker === pending.asker;
    for (const old of waiting.filter(isOld)) old.settle({});
    waiting = [...waiting.filter((other) => !isOld(other)), pending];
    if (!isOld(running.pending)) return;
    clearTimeout(timer);
    timer = setTimeout(() => finish({}), Math.max(0, GRACE_MS - (Date.now() - running.startedAt)));
  };
  const cancel = (pending: Pending<Question, Answer, Progress>): void => {
    if (running?.pending === pending) return finish({});
    waiting = waiting.filter((other) => other !== pending);
    pending.settle({});
  };
  return {
    isStarting: () => running !== undefined && !hasStarted,
    submit: (question, { asker, onProgress, signal } = {}) =>
      new Promise((resolve) => {
        if (signal?.aborted) return resolve({});
        serial += 1;
        const pending: Pending<Question, Answer, Progress> = {
          asked: { serial, question },
          asker,
          report: (progress) => onProgress?.(progress),
          settle: resolve,
        };
        signal?.addEventListener('abort', () => cancel(pending));
        enter(pending);
      }),
  };
}
