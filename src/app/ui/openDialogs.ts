import { createStore } from './createStore.ts';

/** The number of open modal dialogs. The page behind them is inert. */
export const useOpenDialogs = createStore<{ readonly count: number }>(() => ({ count: 0 }));

/** Counts an opened dialog. Returns the function to call when it closes. */
export function trackOpenDialog(): () => void {
  const add = (by: number): void => useOpenDialogs.setState(({ count }) => ({ count: count + by }));
  add(1);
  return () => add(-1);
}
