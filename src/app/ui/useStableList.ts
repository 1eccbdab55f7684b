import { useState } from 'react';

/** Returns the same array for as long as its items are the same. */
export function useStableList<T>(list: readonly T[]): readonly T[] {
  const [stabilize] = useState(() => {
    let last = list;
    return (next: readonly T[]): readonly T[] => {
      if (next.length !== last.length || next.some((item, at) => item !== last[at])) last = next;
      return last;
    };
  });
  return stabilize(list);
}
