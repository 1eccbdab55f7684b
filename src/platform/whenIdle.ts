const INPUT = ['pointerdown', 'keydown', 'wheel'] as const;

/** Calls `run` after `pause` milliseconds without a click, a key or scrolling. Returns a function that cancels the call. */
export function whenIdle(pause: number, run: () => void): () => void {
  const listening = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const cancel = (): void => {
    clearTimeout(timer);
    listening.abort();
  };
  const wait = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      cancel();
      run();
    }, pause);
  };
  for (const type of INPUT) addEventListener(type, wait, { capture: true, passive: true, signal: listening.signal });
  wait();
  return cancel;
}
