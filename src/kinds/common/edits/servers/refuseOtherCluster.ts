import { refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId, ElementType } from '#core/model/element.ts';
import { formatName } from '#core/rules/formatNames.ts';

/** Refuses to let a server write to a block device whose other writers are in another cluster. Otherwise undefined. */
export function refuseOtherCluster(
  serverId: ElementId,
  writerIds: readonly ElementId[],
  index: DesignIndex,
): Verdict | undefined {
  // Looked up by name, because the cluster kind depends on this one.
  const member = index.catalog.get('member') as ElementType<ElementBase & { readonly serverId: ElementId }> | undefined;
  if (!member) return undefined;
  const clustersOf = (id: ElementId): readonly ElementBase[] =>
    index.by(member, 'serverId', id).flatMap((element) => index.parentOf(element) ?? []);
  const [[own], others] = [clustersOf(serverId), writerIds.flatMap(clustersOf)];
  if (!own || others.length === 0 || others.includes(own)) return undefined;
  return refuse(
    `${formatName(index, serverId)} is a node of ${own.name}, but ${others[0]?.name} manages this storage. Two clusters would write to it at once. Put the servers into one cluster first.`,
  );
}
