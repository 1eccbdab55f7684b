import { flushSync } from 'react-dom';
import type { Result } from '#core/result.ts';
import type { CallOptions } from '#platform/workers/workerCall.ts';
import { createStore } from '../ui/createStore.ts';
import { notify } from './store.ts';

/** Work that ends sooner shows no dialog. */
const DELAY_MS = 200;

export interface Wait {
  readonly title: string;
  /** From 0 to 1, if the work can tell. */
  readonly done: number | undefined;
  readonly cancel: () => void;
}

/** The work of a command that the user waits for. */
export const useWait = createStore<{ readonly wait: Wait | undefined }>(() => ({ wait: undefined }));

let cancelLast = (): void => {};

/** Shows the progress of a command's work in a dialog that can cancel it, and passes on its result or reports its error. It cancels earlier work. */
export function waitFor<T>(
  title: string,
  work: (options: Required<CallOptions<number>>) => Promise<Result<T, string>>,
  onDone: (value: T) => void,
): void {
  cancelLast();
  const controller = new AbortController();
  const { signal } = controller;
  const cancel = (): void => {
    clearTimeout(timer);
    controller.abort();
    useWait.setState({ wait: undefined });
  };
  cancelLast = cancel;
  let done: number | undefined;
  const show = (): void => useWait.setState({ wait: { title, done, cancel } });
  const timer = setTimeout(show, DELAY_MS);
  const onProgress = (now: number): void => {
    done = now;
    if (!signal.aborted && useWait.getState().wait) show();
  };
  const finish = (then: () => void): void => {
    if (signal.aborted) return;
    // The dialog gives the focus back first, so that the command finds it where it was.
    flushSync(cancel);
    then();
  };
  work({ signal, onProgress }).then(
    (result) => finish(() => (result.ok ? onDone(result.value) : notify(result.error, 'bad'))),
    (error: unknown) => finish(() => notify(`${title} failed. ${error instanceof Error ? error.message : ''}`, 'bad')),
  );
}
