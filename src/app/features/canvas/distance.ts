import { createContext, use } from 'react';

/** The level of detail. At `far`, boxes show only their names and marks. At `farther`, only containers have a name. */
export type Distance = 'near' | 'far' | 'farther';

const FAR = 0.55;
const FARTHER = 0.25;

export const DistanceContext = createContext<Distance>('near');

/** The level of detail at a zoom factor. */
export function distanceAt(zoom: number): Distance {
  if (zoom >= FAR) return 'near';
  return zoom < FARTHER ? 'farther' : 'far';
}

/** Boxes do not render what the current zoom hides, because hundreds of them are in view then. */
export function useDistance(): Distance {
  return use(DistanceContext);
}
