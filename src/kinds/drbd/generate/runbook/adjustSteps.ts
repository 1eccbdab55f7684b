import type { RunbookStep } from '../../../../bundle/runbook/deployment.ts';
import { managerOn } from '../../../../core/resources/managerOn.ts';
import { quoteShell } from '../../../../formats/shell.ts';
import type { ViewContext } from '../../../contract/kind.ts';
import type { ReplicaPlan, ResourcePlan } from '../config/planResource.ts';
import { outOfService } from './outOfService.ts';
import { isUp } from './resourceHosts.ts';

/**
 * Options, paths and connections, which drbdadm(8), adjust, may change while a resource runs. A new peer is one of them if
 * it has no disk: any other needs a place in the metadata, which is as large as it was made (drbdmeta(8), create-md).
 */
const HARMLESS = '(net|disk|peer-device|resource)-options|(dis)?connect|(new|del)-path|del-peer|new-peer .*--bitmap=no';

/** What ends the connection for a while, or for good. */
const CUTS = 'disconnect|del-path|del-peer';

/**
 * What a changed design wants of a resource that runs already. drbdadm(8) asks people to read the dry run of adjust before
 * they let it go; here the step reads it: what would take the disk away from under the data is refused, and what would part
 * two primaries.
 */
export function adjustSteps(plan: ResourcePlan, context: ViewContext): readonly RunbookStep[] {
  return plan.replicas.map((replica) => adjustStep(plan, replica, context));
}

function adjustStep(plan: ResourcePlan, own: ReplicaPlan, context: ViewContext): RunbookStep {
  const { name, resource } = plan;
  const { replica } = own;
  const isSame = `changes=$(drbdadm -d adjust ${name}) && [ -z "$changes" ]`;
  // A dry run of adjust says nothing of the host's own node id.
  const isNode = `drbdsetup show ${name} | awk '$1 == "node-id" && !seen++ { wrong = $2 != "${replica.nodeId};" } END { exit wrong }'`;
  const has9 = resource.generation === '9';
  const cut = `Disconnects ${name} until this script has also run on its other hosts. No data is replicated during that time`;
  return {
    phase: 'storage',
    stage: 'drbd-adjust',
    title: `Apply configuration changes to ${name}`,
    hostIds: [replica.serverId],
    done: `! { ${isUp(name)}; } || { ${has9 ? `${isNode} && ` : ''}${isSame}; }`,
    run: [
      ...(has9
        ? [
            `${isNode} ||
  fail ${quoteShell(`${name} is running on this host with a node ID other than ${replica.nodeId}, and its metadata depends on that ID. ${NOT_WHILE_IT_RUNS}`)}`,
          ]
        : []),
      `! drbdadm cstate ${name} | grep -x StandAlone >/dev/null ||
  fail ${quoteShell(`${name} was disconnected manually or by a split brain, and drbdadm adjust would reconnect it. See 95-split-brain-recovery.md`)}`,
      `changes=$(drbdadm -d adjust ${name})`,
      // The secret is in it.
      `say "$(sed -E 's/(--shared-secret=)[^ ]*/\\1.../' <<<"$changes")"`,
      `! grep -Ev '^drbdsetup(-84)? (${HARMLESS})( |$)' <<<"$changes" >/dev/null ||
  fail ${quoteShell(`some of these changes cannot be applied while ${name} is running. ${NOT_WHILE_IT_RUNS}`)}`,
      `if grep -E '^drbdsetup(-84)? (${CUTS})( |$)' <<<"$changes" >/dev/null; then
  roles=$(${has9 ? `drbdsetup status ${name}` : `drbdadm role ${name}`})
  ! ${has9 ? arePrimary9(name) : `grep -x 'Primary/Primary' <<<"$roles" >/dev/null`} ||
    fail ${quoteShell(stepBackFirst(plan, own, context))}
  confirm ${name} ${quoteShell(cut)}
fi`,
      `drbdadm adjust ${name}`,
    ].join('\n'),
    elementIds: [resource.id, replica.id],
  };
}

/** DRBD 9 tells of the others' roles by its status only, one line each below the resource's own (drbdsetup(8), status). */
function arePrimary9(name: string): string {
  return `{ grep '^${name} role:Primary' <<<"$roles" && grep '^  [^ ].* role:Primary' <<<"$roles"; } >/dev/null`;
}

/**
 * The way out where both sides write. What cuts their connection has each of them ask for the other to be fenced, or is
 * refused (drbd.conf(5), fencing). The host stays out until the others have the same options: with old ones there it would not
 * find them again, and taken back too early it only waits, outdated, until they have.
 */
function stepBackFirst({ name }: ResourcePlan, { host, replica }: ReplicaPlan, context: ViewContext): string {
  const decidesBy = managerOn(replica.serverId, context.managers)?.decidesBy;
  const out = outOfService(host, name, decidesBy);
  const leave = out ? `Run ${out.leave}` : `Stop everything that uses ${name}, unmount it, and run drbdadm secondary ${name}`;
  const settle = decidesBy === 'votes' ? ', then run crm_resource --wait' : '';
  const back = out ? `run ${out.back} and wait until` : `wait until`;
  const start = out ? ' before you continue' : `, then run drbdadm primary ${name} and start the services that use it`;
  return `${name} is primary on this host and on another host. Disconnecting them now would either fence one of them or fail. Take ${host} out of service first: 1. ${leave}${settle}. 2. While ${host} is out of service, run this script again on ${host}, then on the other hosts of ${name}. 3. Only then, because ${host} has missed the writes made in the meantime, ${back} its disk is UpToDate again${start}`;
}

const NOT_WHILE_IT_RUNS =
  'Either revert the design and generate a new bundle, or schedule downtime: stop everything that uses the resource, run drbdadm down on all its hosts, and create new metadata for each new disk, changed node ID or new host with a disk (drbdadm(8), create-md). Those replicas then require a full synchronization';
