import { buildEdit } from '#core/edits/editBuilder.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import type { Fix } from '#core/rules/rule.ts';
import { assignAddress } from './networks.ts';

/** Offers to give servers the next free address in networks. It is not an automatic fix, because the address is only a proposal. */
export function offerAddresses(
  serverIds: readonly ElementId[],
  networkIds: readonly (ElementId | undefined)[],
  index: DesignIndex,
): readonly Fix[] {
  const networks = networkIds.flatMap((id) => index.get(id) ?? []);
  if (networks.length === 0) return [];
  const edit = buildEdit(index.catalog, (builder) => {
    for (const serverId of serverIds) for (const { id } of networks) assignAddress(builder, serverId, id);
  });
  const servers = formatNames(serverIds.map((id) => index.get(id)));
  return [{ label: `Assign ${servers} an address in ${formatNames(networks)}`, edit }];
}
