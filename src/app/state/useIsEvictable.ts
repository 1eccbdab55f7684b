import { useEffect } from 'react';
import { isStoragePersistent, requestPersistence } from '#platform/persistence/persistStorage.ts';
import { createStore } from '../ui/createStore.ts';

const useStorage = createStore<{ readonly isEvictable: boolean }>(() => ({ isEvictable: false }));

/** Whether the browser may delete the saved designs. Once there are any, it is asked to keep them. */
export function useIsEvictable(hasDesigns: boolean): boolean {
  useEffect(() => {
    if (hasDesigns) void protect();
  }, [hasDesigns]);
  return useStorage((state) => state.isEvictable) && hasDesigns;
}

async function protect(): Promise<void> {
  const isEvictable = !(await isStoragePersistent());
  useStorage.setState({ isEvictable });
  if (isEvictable && (await requestPersistence())) useStorage.setState({ isEvictable: false });
}
