import type { Steps } from '#core/steps.ts';

/** A computation yields to input after this many milliseconds. */
const SLICE_MS = 2;

/** Runs the steps in short tasks, and passes the result to `onDone` unless `signal` aborts them first. */
export function runInSlices<T>(steps: Steps<T>, signal: AbortSignal, onDone: (result: T) => void): void {
  if (signal.aborted) return;
  const step = runFor(steps, SLICE_MS);
  if (step.done) onDone(step.value);
  else inNextTask(() => runInSlices(steps, signal, onDone));
}

/** Runs steps until they are done or the milliseconds have passed. */
export function runFor<T>(steps: Steps<T>, milliseconds: number): IteratorResult<void, T> {
  const end = performance.now() + milliseconds;
  let step = steps.next();
  while (!step.done && performance.now() <= end) step = steps.next();
  return step;
}

/** Runs all steps in short tasks. What the caller does before and after them gets tasks of its own. */
export async function inSlices<T>(steps: Steps<T>): Promise<T> {
  for (;;) {
    await nextTask();
    const step = runFor(steps, SLICE_MS);
    if (step.done) return nextTask().then(() => step.value);
  }
}

/** Lets the page handle input before the caller goes on. */
export function nextTask(): Promise<void> {
  return new Promise(inNextTask);
}

/** Schedules with a message, because chained timers are delayed by 4 ms each, and by a second in a hidden tab. */
function inNextTask(run: () => void): void {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => {
    port1.close();
    run();
  };
  port2.postMessage(null);
}
