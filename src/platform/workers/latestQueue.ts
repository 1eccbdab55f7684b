import type { WorkerRequest } from './workerMessages.ts';
import type { WorkerPool } from './workerPool.ts';

/** A newer question waits this long, in milliseconds, for an older one before its worker is replaced. */
const PATIENCE = 400;

/** What came of a question: an answer, a problem in a sentence, or neither if a newer question took its place. */
export interface Outcome<Answer> {
  readonly answer?: Answer;
  readonly problem?: string;
}

/** How a question is asked. */
export interface PendingRequest<Progress = never> {
  /** Who asks: a newer question of the same asker takes the place of this one. Without it, the question stands. */
  readonly asker?: string | undefined;
  readonly onProgress?: ((progress: Progress) => void) | undefined;
}

/** Asks one question at a time; of those of one asker that wait, only the newest is asked. */
export interface LatestQueue<Question, Answer, Progress = never> {
  submit(question: Question, asking?: PendingRequest<Progress>): Promise<Outcome<Answer>>;
}

/** When a question is given up, in milliseconds, and what is said of that and of a crash. */
export interface QueueLimits {
  readonly longest: number;
  readonly tooLong: string;
  readonly crashed: string;
}

interface Pending<Question, Answer, Progress> {
  readonly asked: WorkerRequest<Question>;
  readonly asker: string | undefined;
  tell(progress: Progress): void;
  settle(outcome: Outcome<Answer>): void;
}

/** A queue in front of a pool of workers. A question that takes too long costs the worker its place. */
export function createLatestQueue<Question, Answer, Progress = never>(
  pool: WorkerPool<Question, Answer, Progress>,
  { longest, tooLong, crashed }: QueueLimits,
): LatestQueue<Question, Answer, Progress> {
  let serial = 0;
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
    timer = setTimeout(() => finish({ problem: tooLong }), longest);
    pool.ask(pending.asked, {
      onTold: (told) => {
        if (running?.pending !== pending || told.serial !== pending.asked.serial) return;
        if ('answer' in told) finish({ answer: told.answer });
        else pending.tell(told.progress);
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
    timer = setTimeout(() => finish({}), Math.max(0, PATIENCE - (Date.now() - running.startedAt)));
  };
  return {
    submit: (question, { asker, onProgress } = {}) =>
      new Promise((resolve) => {
        serial += 1;
        enter({ asked: { serial, question }, asker, tell: (progress) => onProgress?.(progress), settle: resolve });
      }),
  };
}
