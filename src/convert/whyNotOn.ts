import { managerOn } from '#core/resources/managerOn.ts';
import { formatName, formatNames, joinNames } from '#core/rules/formatNames.ts';
import { candidateServersOf } from '#kinds/common/index.ts';
import type { EditState } from '#kinds/contract/kind.ts';
import type { StorageType } from '#templates/wizards/storageType.ts';
import type { DataSet } from './dataSets.ts';

/** Why data cannot be on a type of storage, with the step that allows it. Undefined if it can. */
export function whyNotOn(type: StorageType, data: DataSet, { index, managers }: EditState): string | undefined {
  const { mounts, serverIds, isConcurrent, pinned } = data;
  const [{ path, serverId }] = mounts;
  const namesOf = (ids: readonly string[]): string => formatNames(ids.map((id) => index.get(id)));
  const refusal = (reason: string, step: string): string => `${reason}. To allow it, first ${step}.`;
  if (type.needsCluster && new Set(serverIds.flatMap((id) => managerOn(id, managers) ?? [])).size > 1)
    return refusal(
      `${type.title} needs one cluster, but nodes of several mount ${path}`,
      `move ${namesOf(serverIds)} into one cluster`,
    );
  if (type.mode !== undefined && serverIds.length < 2)
    return refusal(`Only one server uses ${path}`, `put ${namesOf(serverIds)} in a cluster with a second server`);
  const surplus = serverIds.slice(type.maxServers ?? serverIds.length);
  if (surplus.length > 0)
    return refusal(
      `${type.title} is for two servers, but ${serverIds.length} use ${path}`,
      mounts.flatMap(candidateServersOf).length === 1
        ? 'give the mount one standby server'
        : `remove the mount${data.storage.type === type.elementType ? ', its replicas' : ''} and its services from ${namesOf(surplus)}, also as a standby server`,
    );
  if (!isConcurrent || type.fsType(data) !== 'xfs') return undefined;
  const services = joinNames([...new Set(pinned.map(({ name }) => name))]);
  const steps = [
    ...(pinned.length > 0 ? [`run ${services} only on ${formatName(index, serverId)}`] : []),
    ...(mounts.some((one) => one.path !== path) ? [`give all its mounts the path ${path}`] : []),
  ];
  return refusal(`Several servers use ${path} at the same time, but only one could mount it`, steps.join(', and '));
}
