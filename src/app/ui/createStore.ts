import { create, type StoreApi, type UseBoundStore } from 'zustand';

const resets: (() => void)[] = [];

/** Creates a zustand store that `resetState` returns to its initial state. */
export function createStore<State>(initial: () => State): UseBoundStore<StoreApi<State>> {
  const store = create(initial);
  onReset(() => store.setState(initial(), true));
  return store;
}

/** Registers the reset of module state that is not in a store. */
export function onReset(reset: () => void): void {
  resets.push(reset);
}

/** Returns the app's state to that of a new page, so that tests can share one load of its modules. */
export function resetState(): void {
  for (const reset of resets) reset();
}
