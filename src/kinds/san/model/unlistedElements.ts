import { groupBy } from '#core/model/groupBy.ts';
import { hasPlaceholder } from '#core/model/unknownFields.ts';
import { unlisted, type Unlisted } from '#core/model/unlisted.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Lun, SanArray, SanController, SanPath, SanSwitch } from './elements.ts';

/** An array whose cabling or hosts are unknown may have another fabric and more controllers. */
export function unlistedElements({ index }: Pick<ViewContext, 'index'>): readonly Unlisted[] {
  return index.all(SanArray).flatMap((array): readonly Unlisted[] => {
    const paths = index
      .by(SanController, 'arrayId', array.id)
      .flatMap(({ id }) => index.by(SanPath, 'controllerId', id));
    const cause =
      paths.find((path) => hasPlaceholder(path, 'switchId')) ??
      index.by(Lun, 'arrayId', array.id).find((lun) => hasPlaceholder(lun, 'initiatorIds'));
    if (!cause) return [];
    const fabric = unlisted(SanSwitch, array, {});
    const controllers = ['-a', '-b'].map((key) => unlisted(SanController, array, { arrayId: array.id, port: '' }, key));
    // A server whose paths multipath lists has no others.
    const assumed = paths.filter(({ imported }) => imported?.isAssumed);
    const more = [...new Set(assumed.map(({ serverId }) => serverId))].flatMap((serverId) =>
      controllers.map((controller) =>
        unlisted(SanPath, controller, { serverId, switchId: fabric.id, controllerId: controller.id }, `-${serverId}`),
      ),
    );
    // Another adapter may be on another fabric, whichever switches the placeholders name.
    const moved = [...groupBy(paths, ({ serverId }) => serverId).values()].flatMap((own) =>
      own
        .filter((path) => hasPlaceholder(path, 'switchId') && adapterOf(path) !== adapterOf(own[0]))
        .map(({ id }) => ({ id, switchId: fabric.id })),
    );
    return [{ cause, elements: [fabric, ...controllers, ...more, ...moved] }];
  });
}

/** The SCSI host number in the line of `multipath -ll` that a path was imported from. */
function adapterOf({ imported }: SanPath): string | undefined {
  return /(\d+):\d+:\d+:\d+ /.exec(imported?.text ?? '')?.[1];
}
