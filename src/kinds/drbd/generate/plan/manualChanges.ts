import { ConfigProblem } from '#bundle/files/configProblem.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { Address } from '#kinds/common/index.ts';
import type { ChangeContext, ElementChange, Procedure } from '#kinds/contract/kindPlanner.ts';
import { bitmapSlots } from '../../model/deviceSize.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import { RemoteCopy, Replica, Resource } from '../../model/elements.ts';
import type { ResourcePlan } from '../config/planResource.ts';
import { withDisk } from '../runbook/resourceHosts.ts';

/** @throws ConfigProblem for a change that a running resource cannot take. */
export function requirePossible(before: ResourcePlan, after: ResourcePlan): void {
  const refuse = (message: string): never => {
    throw new ConfigProblem(message, after.resource.id, 'resourceName');
  };
  if (before.name !== after.name)
    refuse(
      `A plan cannot rename ${before.name} while it runs, because drbdadm rejects two resources with one minor and address. Stop what uses it and take it down on all hosts. Rename it in its file and in the configuration of the cluster, start it, and collect the configuration again.`,
    );
  const disksOf = (plan: ResourcePlan, volumeId: string): readonly string[] =>
    withDisk(plan).flatMap(({ replica, disks }) =>
      disks.flatMap(({ volume, path }) => (volume.id === volumeId ? `${replica.serverId} ${path}` : [])),
    );
  for (const { id } of after.volumes) {
    const old = disksOf(before, id);
    if (old.length > 0 && !disksOf(after, id).some((disk) => old.includes(disk)))
      refuse(
        `No replica of ${after.name} would keep its data. Replace one disk or server per plan, so that it synchronizes before the next. If only the names of the devices change, correct the file on the hosts and collect the configuration again.`,
      );
  }
}

export function procedureFor(
  { before, after: element, fields }: ElementChange,
  { after: { index, hostNames }, before: old }: ChangeContext,
): Procedure | undefined {
  if (
    (isA(Replica, element) || isA(RemoteCopy, element)) &&
    (!before || (isTiebreaker(before) && !isTiebreaker(element)))
  ) {
    const name = old.index.find(Resource, element.resourceId)?.resourceName;
    if (name === undefined) return undefined;
    const slots = bitmapSlots(element.resourceId, index);
    const metadata = `On ${hostNames.get(element.serverId)}, install the files and run drbdadm create-md --max-peers=${slots} ${name}. `;
    return {
      text: `${isTiebreaker(element) ? '' : metadata}Edit the file on all hosts, run drbdadm adjust ${name} on each, and wait for the synchronization.`,
      check: { test: `drbdadm cstate ${name} | grep -x Connected >/dev/null`, hostIds: [element.serverId] },
    };
  }
  if (isA(Resource, element) && fields.includes('generation') && element.generation === '9')
    return upgradeProcedure(element, diskfulReplicas(element.id, old.index));
  const isReconnected = isA(Address, element)
    ? fields.includes('ip') &&
      index
        .by(Replica, 'serverId', element.serverId)
        .some(({ resourceId }) => index.find(Resource, resourceId)?.networkIds.includes(element.networkId))
    : isA(Resource, element) && fields.some((field) => /^(?:port|networkIds)$/.test(field));
  if (!isReconnected) return undefined;
  return {
    text: 'DRBD loses its connection, so a primary could run its fence handler. Unless the cluster is stopped anyway, put the other nodes in standby first, or take the resource down there. Then edit the files on all hosts, run drbdadm adjust on the primary, and bring the others back. There is no second copy until they have synchronized.',
  };
}

function isTiebreaker(element: ElementBase): boolean {
  return isA(Replica, element) && element.role === 'tie-breaker';
}

/** create-md offers to convert the metadata of an older version (drbdmeta(8)). */
function upgradeProcedure({ resourceName: name }: Resource, replicas: readonly Replica[]): Procedure {
  return {
    text: `DRBD 9 cannot attach the metadata of DRBD 8.4. Stop the cluster and all that uses DRBD on these hosts, and run drbdadm down all. Install the DRBD 9 module, load it in place of the old one, and edit the files. On each host with a disk, run drbdadm create-md ${name}, and confirm only the question whether to convert the v08 metadata, which keeps the data. Then run drbdadm up ${name}, and start the cluster.`,
    check: {
      test: `drbdadm --version | grep '^DRBD_KERNEL_VERSION=9' >/dev/null && drbdadm dstate ${name} | grep '^UpToDate' >/dev/null`,
      hostIds: replicas.map(({ serverId }) => serverId),
    },
  };
}
