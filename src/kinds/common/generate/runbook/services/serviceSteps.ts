import { recordSteps, deployedTestCommand } from '#bundle/runbook/deployedState.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { candidateServersOf } from '../../../model/storage/dataMount.ts';
import type { Service } from '../../../model/elements/index.ts';
import { daemonUnit, serviceUnit } from '../../../model/services/serviceUnits.ts';
import { workloadOf } from '../../../model/presets/workload.ts';
import { disableStep, verifyDisabledStep, type ClusterUnit } from './bootSteps.ts';
import { dataPlaces } from '../serviceData/dataPlaces.ts';
import { isEnabledCheck } from '../servers/isEnabledCheck.ts';
import { configuredServices } from '../../../model/services/configuredServices.ts';

/** A systemd unit and the hosts that use it. */
interface UnitUse {
  readonly unit: string;
  /** The unit that runs the process, if it differs from `unit`. */
  readonly daemon?: string;
  /** Other units that would start the service or use its data, such as its socket unit. */
  readonly companions?: readonly string[];
  readonly hostIds: readonly ElementId[];
  readonly elementIds: readonly ElementId[];
}

/**
 * Disables managed services at boot, so that they do not run on two servers, and enables the others (Pacemaker
 * Explained, systemd resources).
 */
export function serviceSteps(context: ViewContext): readonly RunbookStep[] {
  const { managers } = context;
  const leftTo = (use: UnitUse): UnitUse => ({ ...use, hostIds: use.hostIds.filter((id) => managerOn(id, managers)) });
  const manual = (use: UnitUse): UnitUse => ({ ...use, hostIds: use.hostIds.filter((id) => !managerOn(id, managers)) });
  const { managed, atBoot } = unitUses(context);
  return [
    ...managed.map(manual).flatMap(manualSteps),
    ...managed.map(leftTo).flatMap(disableManagedUnitSteps),
    ...atBoot.flatMap(startSteps),
  ];
}

/** The units of all services: those that a cluster manager or an administrator starts, and those that systemd starts at boot. */
export function unitUses(context: ViewContext): Readonly<Record<'managed' | 'atBoot', readonly UnitUse[]>> {
  const { index, managed } = context;
  const switchedOver = dataPlaces(context).flatMap(({ service, mountedBy }) => (mountedBy === 'hand' ? [service] : []));
  const { targetOs } = index.design;
  const services = configuredServices(index).filter((service) => workloadOf(service, targetOs).unit !== undefined);
  const isManaged = (service: Service): boolean =>
    switchedOver.includes(service) || managed.some(({ elementIds }) => elementIds.includes(service.id));
  const uses = (chosen: readonly Service[]): readonly UnitUse[] =>
    [...groupBy(chosen, (service) => daemonUnit(service, targetOs))].map(([daemon, same]) => {
      const hostIds = [...new Set(same.flatMap(candidateServersOf))];
      const unit = serviceUnit(same[0], targetOs);
      const { companions } = workloadOf(same[0], targetOs);
      const elementIds = same.map(({ id }) => id);
      return { unit, ...(daemon === unit ? {} : { daemon }), companions, hostIds, elementIds };
    });
  return { managed: uses(services.filter(isManaged)), atBoot: uses(services.filter((service) => !isManaged(service))) };
}

/** Steps for a service on DRBD without a cluster manager. DRBD is not promoted at boot, so the switchover script starts the service. */
function manualSteps({ unit, companions = [], hostIds, elementIds }: UnitUse): readonly RunbookStep[] {
  if (hostIds.length === 0) return [];
  return [unit, ...companions].map((name) => ({
    ...disableStep({ unit: name, hostIds, elementIds }, { phase: 'files', stage: 'disable-services' }),
    title: `Disable ${name} at boot (started manually)`,
  }));
}

/** Disables the units that the cluster manager starts, so that systemd does not start them at boot. */
export function disableManagedUnitSteps({
  unit,
  daemon = unit,
  companions = [],
  hostIds,
  elementIds,
}: UnitUse): readonly RunbookStep[] {
  return [
    disableStep({ unit, hostIds, elementIds }, { phase: 'files', stage: 'disable-services' }),
    {
      phase: 'files',
      stage: 'stop-services',
      title: `Stop ${unit} until the cluster starts it`,
      hostIds,
      done: `${deployedTestCommand(`unit ${unit}`)} || ! systemctl is-active --quiet ${daemon}`,
      destroys: {
        name: unit,
        what: `Stops ${unit}, if it is running on this host, until the cluster starts it. No data is erased`,
      },
      // Naming the daemon makes the command wait until it has stopped.
      run: `systemctl stop ${[...new Set([unit, daemon])].join(' ')}`,
      elementIds,
    },
    ...recordSteps({
      phase: 'cluster',
      title: `Mark ${unit} as managed by the cluster`,
      hostIds,
      things: [`unit ${unit}`],
      elementIds,
    }),
    {
      phase: 'verify',
      stage: 'units-disabled',
      title: `Check that only the cluster starts ${unit}`,
      hostIds,
      run: `systemctl cat ${daemon} >/dev/null || fail '${daemon} is not installed'`,
      check: `is_disabled ${unit}`,
      elementIds,
    },
    ...companions.flatMap((companion) => socketSteps({ unit: companion, hostIds, elementIds })),
  ];
}

/** Disables and stops a socket unit, which would otherwise start the service on a standby node. A running service is not affected. */
function socketSteps(socket: ClusterUnit): readonly RunbookStep[] {
  const { unit, ...scope } = socket;
  return [
    disableStep(socket, { phase: 'files', stage: 'disable-sockets' }),
    {
      ...scope,
      phase: 'files',
      stage: 'stop-sockets',
      title: `Stop ${unit}`,
      done: `! systemctl is-active --quiet ${unit}`,
      run: `systemctl stop ${unit}`,
    },
    verifyDisabledStep(socket),
  ];
}

function startSteps({ unit, daemon, hostIds, elementIds }: UnitUse): readonly RunbookStep[] {
  // A unit that only starts other units stays active while its daemon is stopped.
  const isRunning = `${isEnabledCheck(unit)}${daemon === undefined ? '' : ` && systemctl is-active --quiet ${daemon}`}`;
  return [
    {
      phase: 'clients',
      stage: 'start-services',
      title: `Enable and start ${unit}`,
      hostIds,
      done: isRunning,
      run: `systemctl enable --now ${unit}${daemon === undefined ? '' : `\nsystemctl start ${daemon}`}`,
      undo: [`systemctl disable --now ${unit}`],
      elementIds,
    },
    {
      phase: 'verify',
      stage: 'services-running',
      title: `Check that ${unit} is running`,
      hostIds,
      run: `systemctl --no-pager --lines=0 status ${daemon ?? unit} || true`,
      check: isRunning,
      elementIds,
    },
  ];
}
