import { buildEdit } from '#core/edits/editBuilder.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA } from '#core/model/element.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import type { Fix } from '#core/rules/rule.ts';
import { servicesOf } from '../edits/storage/mounts.ts';
import { Mount, type Service } from '../model/elements/index.ts';

/** Offers to give mounts and services the preferred and standby servers of the first of them. */
export function offerSameServers([first, ...others]: readonly (Mount | Service)[], index: DesignIndex): readonly Fix[] {
  if (!first) return [];
  const { serverId, standbyIds } = first;
  const edit = buildEdit(index.catalog, (builder) => {
    for (const one of others.flatMap((other) => [other, ...(isA(Mount, other) ? servicesOf(index, other) : [])]))
      builder.patch<Mount | Service>(one, { serverId, standbyIds });
  });
  return [{ label: `Give ${formatNames(others)} the servers of ${first.name}`, edit }];
}
