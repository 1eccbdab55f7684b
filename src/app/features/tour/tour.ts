import { isTourSeen, rememberTour } from '#platform/persistence/tourSeen.ts';
import { startFromTemplate } from '../../commands/startFrom.ts';
import { showStart } from '../../state/shellState.ts';
import { currentDesign } from '../../state/store.ts';
import { createStore } from '../../ui/createStore.ts';

interface TourState {
  /** The step that is shown, from 0; undefined while there is no tour. */
  readonly step: number | undefined;
  /** True until the tour has been taken or dismissed in this browser. */
  readonly isOffered: boolean;
}

export const useTour = createStore<TourState>(() => ({ step: undefined, isOffered: !isTourSeen() }));

/** Starts the tour on the open design, or on a template if there is none. */
export async function startTour(): Promise<void> {
  const isEmpty = Object.keys(currentDesign().elements).length === 0;
  if (isEmpty) await startFromTemplate('drbd-single-primary');
  else showStart(undefined);
  showStep(0);
}

export function showStep(step: number): void {
  useTour.setState({ step });
}

/** Ends or dismisses the tour, and does not offer it again. */
export function endTour(): void {
  rememberTour();
  useTour.setState({ step: undefined, isOffered: false });
}
