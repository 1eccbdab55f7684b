import { readPreference, savePreference } from '#platform/persistence/preferences.ts';
import { createStore } from './createStore.ts';

/** What the wheel does over the diagram without a modifier. With Ctrl, Cmd or Alt it always zooms. */
export type WheelChoice = 'scrolls' | 'zooms';

const KEY = 'quorate-wheel';

const useWheel = createStore<{ readonly choice: WheelChoice }>(() => ({
  choice: readPreference(KEY, ['zooms'], 'scrolls'),
}));

export function useWheelChoice(): WheelChoice {
  return useWheel((state) => state.choice);
}

export function chooseWheel(choice: WheelChoice): void {
  useWheel.setState({ choice });
  savePreference(KEY, choice);
}

/** Whether a turn of the wheel zooms, rather than moves the view. */
export function isZooming(event: WheelEvent): boolean {
  return hasZoomKey(event) || useWheel.getState().choice === 'zooms';
}

/** Whether a modifier key that forces zooming is held. */
export function hasZoomKey({ ctrlKey, metaKey, altKey }: WheelEvent): boolean {
  return ctrlKey || metaKey || altKey;
}
