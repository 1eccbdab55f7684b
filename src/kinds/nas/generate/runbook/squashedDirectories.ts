import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { dataMountOf, pathInside, servicesOn } from '#kinds/common/index.ts';
import { Export } from '../../model/elements.ts';

export interface SquashedDirectory {
  /** On the NFS server. */
  readonly path: string;
  readonly elementIds: readonly ElementId[];
}

/**
 * The data directories of services that root on a client cannot create (exports(5), root_squash). They get the mode 1777, because
 * the server does not know the IDs of the services, and the data of root arrives as that of the anonymous user.
 */
export function squashedDirectories(filerId: ElementId, index: DesignIndex): readonly SquashedDirectory[] {
  const squashed = index.by(Export, 'filerId', filerId).filter(({ rootSquash }) => rootSquash !== 'no_root_squash');
  const uses = squashed.flatMap((served) =>
    servicesOn(served, index).flatMap((service) => {
      const mount = dataMountOf(service, service.serverId, index);
      if (mount?.sourceId !== served.id) return [];
      const path = `${served.path}/${pathInside(service.dataPath, mount.path)}`.replace(/\/$/, '');
      return { path, ids: [service.id, served.id] };
    }),
  );
  return [...groupBy(uses, ({ path }) => path)].map(([path, same]) => ({
    path,
    elementIds: [...new Set(same.flatMap(({ ids }) => ids))],
  }));
}
