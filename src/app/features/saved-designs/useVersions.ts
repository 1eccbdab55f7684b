import { useCallback, useEffect, useState } from 'react';
import { listVersions, type SavedVersion } from '#platform/persistence/versions.ts';
import { saveNow } from '../../state/saving.ts';
import { useEditor } from '../../state/store.ts';

export type Versions = readonly SavedVersion[] | 'loading' | 'failed';

/** The saved versions of the open design, newest first, and a function that reads them again. `save` saves pending edits before that. */
export function useVersions(save: () => Promise<void> = saveNow): readonly [Versions, () => void] {
  const designId = useEditor((state) => state.designId);
  const [versions, setVersions] = useState<Versions>('loading');
  const read = useCallback(() => {
    save()
      .then(() => listVersions(designId))
      .then(setVersions)
      .catch(() => setVersions('failed'));
  }, [designId, save]);
  useEffect(read, [read]);
  return [versions, read];
}
