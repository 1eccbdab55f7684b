import { showTab } from './shellState.ts';
import { createStore } from '../ui/createStore.ts';

/** True from the command "Find improvements" until its dialog, which belongs to the Resilience tab, is closed. */
export const useImprovementsWanted = createStore<boolean>(() => false);

export function findImprovements(): void {
  showTab('resilience');
  useImprovementsWanted.setState(true, true);
}

export function stopImproving(): void {
  useImprovementsWanted.setState(false, true);
}
