import type { ElementId } from '#core/model/element.ts';
import { createStore } from '../ui/createStore.ts';

/** The single points of failure that the diagram marks while the Resilience tab is open. */
export const useSinglePoints = createStore<{ readonly ids: readonly ElementId[] }>(() => ({ ids: [] }));
