import { showTab } from './shellState.ts';
import { createStore } from '../ui/createStore.ts';

/** The open dialog of the Resilience tab, which a command can ask for before the tab has loaded. */
export const useResilienceDialog = createStore<{ readonly name?: 'improve' }>(() => ({}));

export function findImprovements(): void {
  showTab('resilience');
  useResilienceDialog.setState({ name: 'improve' });
}

export function closeResilienceDialog(): void {
  useResilienceDialog.setState({}, true);
}
