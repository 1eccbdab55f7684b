import { linesOf } from '#bundle/files/configFragment.ts';
import type { DeploymentPart, Drill, RunbookSection } from '#bundle/runbook/deployment.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { FailureDomain, Network, Server, Site } from '../../model/elements/index.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import { serviceUnit } from '../../model/services/serviceUnits.ts';
import { apparmorSteps } from './serviceData/apparmorSteps.ts';
import { bindSteps } from './serviceData/bindSteps.ts';
import { bindTeardown } from './serviceData/bindTeardown.ts';
import { cyrusRuntimeSteps } from './services/cyrusRuntimeSteps.ts';
import { cyrusSteps } from './services/cyrusSteps.ts';
import { dataSteps } from './serviceData/dataSteps.ts';
import { diskSteps } from './storage/diskSteps.ts';
import { addressSteps } from './services/addressSteps.ts';
import { dataPathSteps } from './serviceData/dataPathSteps.ts';
import { drillWrites } from './storage/drillWrites.ts';
import { healthChecks } from './healthChecks.ts';
import { iscsiTargetSteps } from './services/iscsiTargetSteps.ts';
import { kolabSteps } from './services/kolabSteps.ts';
import { ldapSecrets, ldapSteps } from './services/ldapSteps.ts';
import { library } from './library/index.ts';
import { libvirtSteps } from './services/libvirtSteps.ts';
import { linkSteps, monitorPackages } from './servers/linkSteps.ts';
import { listenerSteps } from './services/listenerSteps.ts';
import { lockWaitSteps } from './services/lockWaitSteps.ts';
import { mountSteps } from './storage/mountSteps.ts';
import { nameSteps } from './servers/nameSteps.ts';
import { moduleSteps, packages } from './servers/packages.ts';
import { ports } from './servers/ports.ts';
import { migrationPorts, rawVolumeSteps } from './storage/rawVolumeSteps.ts';
import { releaseSections } from './serviceData/releaseData.ts';
import { runningDataSteps } from './serviceData/runningDataSteps.ts';
import { selinuxContentPackages, selinuxContentSteps } from './serviceData/selinuxContentSteps.ts';
import { selinuxPackages, selinuxSteps } from './serviceData/selinuxSteps.ts';
import { serviceSteps } from './services/serviceSteps.ts';
import { sharedReadSteps } from './storage/sharedReadSteps.ts';
import { staleLockNotes } from './services/staleLockNotes.ts';
import { startTimeoutSteps } from './services/startTimeoutSteps.ts';
import { systemSteps } from './servers/systemSteps.ts';
import { workloadSteps } from './services/workloadSteps.ts';
import { Subnet } from '#kinds/common/model/elements/index.ts';
import { routeSteps } from './servers/routeSteps.ts';
import { configuredServices } from '../../model/services/configuredServices.ts';

/** A note on IPaddr2's link check, which the generated CIB does not enable but is the default since June 2025 (resource-agents, pull request 2056). */
const LINK_WATCHED =
  'Recent releases of IPaddr2 monitor the link (`check_link_status`). If they detect that it is down, the services also stop. ' +
  '`94-power-loss.md` says when Pacemaker starts them again.';

/** Failure drills for this kind's elements: servers first, then shared infrastructure. */
function drills({ index, paths }: ViewContext): readonly Drill[] {
  return [
    ...index.all(Server).map(({ id, hostName }) => ({
      elementId: id,
      how: [
        `Crash \`${hostName}\`: run \`echo c > /proc/sysrq-trigger\` on it, or disconnect its power.`,
        ...staleLockNotes(id, paths),
      ].join('\n\n'),
      back: `Wait until \`${hostName}\` has booted. If it stays off, power it on.`,
    })),
    ...index.all(Network).map(({ id }) => ({
      elementId: id,
      how: [
        'Shut down the switch of this network, or its ports on all hosts. Make sure that you have console access that does not depend on this network.',
        ...(index.by(FloatingAddress, 'networkId', id).length > 0 ? [LINK_WATCHED] : []),
      ].join(' '),
      back: 'Bring the switch or the ports back up.',
    })),
    ...index.all(Subnet).map(({ id }) => ({
      elementId: id,
      how: 'Shut down the link of this subnet at its router. Its switch keeps running.',
      back: 'Bring the link back up.',
    })),
    ...[...index.all(Site), ...index.all(FailureDomain)].map(({ id }) => ({
      elementId: id,
      how: 'Power off everything that is located in it or depends on it, at the same time.',
      back: 'Power everything back on.',
    })),
  ];
}

/** The part of the runbook that sets up all servers. Each server is checked against the design before any change is made. */
export function deploy(context: ViewContext): DeploymentPart {
  const { index } = context;
  return {
    hostIds: index.all(Server).map(({ id }) => id),
    packages: [
      ...packages(index),
      ...selinuxPackages(context),
      ...selinuxContentPackages(context),
      ...monitorPackages(index),
    ],
    ports: [...ports(context.paths), ...migrationPorts(index)],
    unfilteredIds: index.all(Server).flatMap(({ id, portFilter }) => (portFilter === 'elsewhere' ? id : [])),
    secrets: ldapSecrets(index),
    steps: [
      ...moduleSteps(index),
      ...systemSteps(index),
      ...nameSteps(index),
      ...linkSteps(index),
      ...routeSteps(index),
      ...diskSteps(context),
      ...mountSteps(context),
      ...sharedReadSteps(context),
      ...lockWaitSteps(context),
      ...dataSteps(context),
      ...bindSteps(context),
      ...runningDataSteps(context),
      ...selinuxSteps(context),
      ...selinuxContentSteps(context),
      ...apparmorSteps(context),
      ...cyrusSteps(index),
      ...cyrusRuntimeSteps(context.paths),
      ...dataPathSteps(context),
      ...addressSteps(context),
      ...ldapSteps(context),
      ...kolabSteps(index),
      ...workloadSteps(context),
      ...rawVolumeSteps(context),
      ...iscsiTargetSteps(context),
      ...libvirtSteps(context),
      ...startTimeoutSteps(context),
      ...listenerSteps(context),
      ...serviceSteps(context),
    ],
    library: library(index),
    sections: [...releaseSections(context), ...bindTeardown(context), ...teardownSection(context)],
    health: healthChecks(context),
    drills: drills(context),
    drillWrites: drillWrites(context),
  };
}

/** How to stop unmanaged services. This comes first, because they write to storage that later sections remove. */
function teardownSection({ index, managed }: ViewContext): readonly RunbookSection[] {
  const services = configuredServices(index)
    .filter(({ id }) => !managed.some(({ elementIds }) => elementIds.includes(id)))
    .flatMap((service) => candidateServersOf(service).map((serverId) => ({ service, serverId })));
  if (services.length === 0) return [];
  return [
    {
      page: 'teardown',
      topic: 'services',
      lines: [
        ...linesOf(
          '## Services not managed by a cluster\n\nStop these services first, because they write to storage that the steps below remove:\n',
        ),
        ...services.flatMap(({ service, serverId }) =>
          linesOf(
            `    ${index.find(Server, serverId)?.hostName}# systemctl disable --now ${serviceUnit(service, index.design.targetOs)}`,
            service.id,
            serverId,
          ),
        ),
      ],
    },
  ];
}
