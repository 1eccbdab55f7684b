import { hasPlaceholder } from '#core/model/unknownFields.ts';
import { unlisted, type Unlisted } from '#core/model/unlisted.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Filesystem } from '#kinds/common/index.ts';
import { Volume } from './elements.ts';

/** A volume whose use is unknown may have a cluster filesystem. */
export function unlistedElements({ index }: Pick<ViewContext, 'index'>): readonly Unlisted[] {
  return index
    .all(Volume)
    .filter(
      (volume) => hasPlaceholder(volume, 'volumeGroup') && index.by(Filesystem, 'backingId', volume.id).length === 0,
    )
    .map((cause) => ({ cause, elements: [unlisted(Filesystem, cause, { backingId: cause.id, fsType: 'gfs2' })] }));
}
