import type { Steps } from '#core/steps.ts';

/** A computation yields to input after this many milliseconds. */
const SLICE_MS = 2;

/** Runs the steps in short tasks, and passes the result to `onDone` unless `signal` aborts them first. */
export function runInSlices<T>(steps: Steps<T>, signal: AbortSignal, onDone: (result: T) => void): void {
  if (signal.aborted) return;
  const end = performance.now() + SLICE_MS;
  do {
    const step = steps.next();
    if (step.done) return onDone(step.value);
  } while (performance.now() <= end);
  inNextTask(() => runInSlices(steps, signal, onDone));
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
