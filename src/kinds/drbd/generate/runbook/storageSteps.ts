import { deployedTestCommand } from '#bundle/runbook/deployedState.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { quoteShell } from '#formats/shell.ts';
import { systemFamily, verifyDisabledStep } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { NONLOCAL_BIND, nonlocalBind } from '../config/nonlocalBind.ts';
import { bitmapSlots } from '../../model/deviceSize.ts';
import type { ReplicaPlan, ResourcePlan } from '../config/planResource.ts';
import { adjustSteps } from './adjustSteps.ts';
import { resourceStateKey } from './recordResource.ts';
import { serversOf, withDisk } from './resourceHosts.ts';

/** The per-host steps: create the metadata and bring up the resources as secondary. */
export function storageSteps(plans: readonly ResourcePlan[], context: ViewContext): readonly RunbookStep[] {
  return [
    ...serviceSteps(plans, context),
    ...plans.flatMap((plan) => [
      ...withDisk(plan).map((replica) => metadataStep(plan, replica, context)),
      ...upSteps(plan, context),
      ...adjustSteps(plan, context),
    ]),
  ];
}

/** Steps that set up how DRBD starts: by the cluster manager if there is one, otherwise by the drbd service (DRBD user's guide, Pacemaker). */
function serviceSteps(plans: readonly ResourcePlan[], { index, managers }: ViewContext): readonly RunbookStep[] {
  const hostIds = [...new Set(plans.flatMap(({ replicas }) => serversOf(replicas)))];
  const left = hostIds.filter((hostId) => managerOn(hostId, managers));
  // A tiebreaker outside the cluster needs the drbd service.
  const own = hostIds.filter((hostId) => !left.includes(hostId));
  const elementIds = plans.map(({ resource }) => resource.id);
  const steps: readonly RunbookStep[] = [
    {
      phase: 'storage',
      stage: 'drbd-unit',
      title: 'Disable DRBD at boot (managed by the cluster)',
      hostIds: left,
      done: 'is_disabled drbd',
      run: 'systemctl disable drbd',
      check: 'is_disabled drbd',
      elementIds,
    },
    {
      phase: 'storage',
      stage: 'drbd-unit',
      title: 'Let DRBD reconnect after a link was down',
      hostIds: hostIds.filter((hostId) => nonlocalBind(hostId, plans).length > 0),
      run: `sysctl -q -p /${NONLOCAL_BIND}`,
      needs: [facts.file(`/${NONLOCAL_BIND}`)],
      elementIds,
    },
    verifyDisabledStep({ unit: 'drbd', hostIds: left, elementIds }),
    {
      phase: 'storage',
      stage: 'drbd-unit',
      title: 'Enable DRBD at boot',
      hostIds: own,
      done: '! is_disabled drbd',
      run: 'systemctl enable drbd',
      elementIds,
    },
    ...(systemFamily(index.design.targetOs) === 'red-hat' && left.length > 0
      ? [
          {
            phase: 'storage' as const,
            stage: 'drbd-selinux' as const,
            title: 'Make the SELinux domain of DRBD permissive',
            hostIds: left,
            // The SELinux policy does not allow everything DRBD does (Clusters from Scratch, Replicate Storage Using
            // DRBD). A policy without the module, as on EL 10, does not confine DRBD, and semanage would fail.
            done: `[ "$(getenforce)" != Enforcing ] || ! semodule -l | grep -w drbd || semanage permissive -l | grep drbd_t`,
            run: 'semanage permissive -a drbd_t',
            elementIds,
          },
        ]
      : []),
  ];
  return steps.filter((step) => step.hostIds.length > 0);
}

function metadataStep(
  { name, resource }: ResourcePlan,
  { replica, disks }: ReplicaPlan,
  { index }: ViewContext,
): RunbookStep {
  const slots = bitmapSlots(resource.id, index);
  const devices = [...new Set(disks.map(({ path }) => path))];
  // A metadata device with indexes can hold the metadata of other volumes.
  const metaChecks = [
    ...new Set(disks.flatMap(({ meta }) => (meta === 'internal' ? [] : meta.replace(/ \[\d+\]$/, '')))),
  ].map((device) => `drbd_need_metadata_device ${quoteShell(device)}`);
  const exists = `drbd_has_metadata ${name}`;
  // The step never overwrites a filesystem, even when confirmed.
  return {
    phase: 'storage',
    stage: 'drbd-metadata',
    title: `Create the DRBD metadata for ${name}`,
    hostIds: [replica.serverId],
    done: exists,
    destroys: { name, what: `Destroys all data on ${devices.join(' and ')}` },
    run: `${[...devices.map((device) => `need_empty ${quoteShell(device)}`), ...metaChecks].join('\n')}
drbdadm create-md --force ${slots > 1 ? `--max-peers=${slots} ` : ''}${name} </dev/null`,
    check: exists,
    undo: 'The metadata stays on the new disk.',
    needs: [facts.file(`/etc/drbd.d/${name}.res`)],
    elementIds: [resource.id, replica.id],
  };
}

function upSteps({ name, resource, replicas }: ResourcePlan, { managers }: ViewContext): readonly RunbookStep[] {
  const hostIds = serversOf(replicas);
  const up = (ids: readonly string[], isUpOrLeft: string): RunbookStep => ({
    phase: 'storage',
    stage: 'drbd-up',
    title: `Bring up ${name}`,
    hostIds: ids,
    done: isUpOrLeft,
    run: `drbdadm up ${name}`,
    check: isUpOrLeft,
    undo: [`drbdadm down ${name}`],
    needs: [facts.file(`/etc/drbd.d/${name}.res`), facts.ports],
    elementIds: [resource.id],
  });
  const left = hostIds.filter((id) => managerOn(id, managers));
  const own = hostIds.filter((id) => !left.includes(id));
  // Do not bring up an already deployed resource, because the cluster may have stopped it on purpose.
  const steps = [
    up(left, `drbd_is_up ${name} || ${deployedTestCommand(resourceStateKey(name))}`),
    up(own, `drbd_is_up ${name}`),
  ];
  return steps.filter((step) => step.hostIds.length > 0);
}
