import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { ElementId } from '#core/model/element.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { candidateServersOf, dataMountOf } from '../../model/storage/dataMount.ts';
import { Service } from '../../model/elements/service.ts';
import { daemonUnit, serviceUnit } from '../../model/services/serviceUnits.ts';
import { workloadOf } from '../../model/presets/workload.ts';
import { dataPlaces } from '../runbook/serviceData/dataPlaces.ts';
import { configuredServices } from '../../model/services/configuredServices.ts';

/** True if Pacemaker starts and stops the element. */
export function isInPacemaker(id: ElementId, { managed, managers }: ChangeSide): boolean {
  return managed.some(
    ({ elementIds, serverIds: [serverId = ''] }) =>
      elementIds.includes(id) && managerOn(serverId, managers)?.decidesBy === 'votes',
  );
}

/** True if systemd starts the service at boot, and not a cluster manager or the switchover script. */
function startsAtBoot(service: Service, side: ChangeSide): boolean {
  return (
    workloadOf(service, side.index.design.targetOs).unit !== undefined &&
    !side.managed.some(({ elementIds }) => elementIds.includes(service.id)) &&
    !dataPlaces(side).some((place) => place.service.id === service.id && place.mountedBy === 'hand')
  );
}

/** Stops the services outside Pacemaker on the hosts that no longer run them, and for as long as other steps need that. */
export function unitSteps(context: ChangeContext): readonly ChangeStep[] {
  const { before, stoppedIds } = context;
  return configuredServices(before.index).flatMap((service) => {
    const steps = startsAtBoot(service, before) ? removalSteps(service, context) : [];
    return stoppedIds.has(service.id) && !isInPacemaker(service.id, before)
      ? [...steps, ...pauseSteps(service, context)]
      : steps;
  });
}

function removalSteps(service: Service, { before, after, manualIds }: ChangeContext): readonly ChangeStep[] {
  const { targetOs } = before.index.design;
  const unit = serviceUnit(service, targetOs);
  const next = after.index.find(Service, service.id);
  if (next && manualIds.has(next.id)) return [];
  const staying = configuredServices(after.index).filter((one) => serviceUnit(one, targetOs) === unit);
  return candidateServersOf(service).flatMap((hostId): ChangeStep[] => {
    const others = staying.filter((one) => candidateServersOf(one).includes(hostId));
    // An instance of a unit that stays, such as one of two PostgreSQL clusters, is stopped by its own name.
    const daemon = daemonUnit(service, targetOs);
    if (others.some((one) => daemonUnit(one, targetOs) === daemon)) return [];
    const [name, instance] = [quoteShell(others.length > 0 ? daemon : unit), quoteShell(daemon)];
    // Naming the instance makes the step wait until it has stopped.
    const alsoInstance = (verb: string): readonly string[] =>
      name === instance ? [] : [`systemctl ${verb} ${instance}`];
    const mount = dataMountOf(service, hostId, before.index);
    const step: ChangeStep = {
      phase: 'clients',
      stage: 'start-services',
      rank: -1,
      title: `Stop and disable ${service.name}`,
      impact: 'interrupts',
      outage: { services: [service.name] },
      explanation: 'Its packages and its data are kept.',
      hostIds: [hostId],
      commands: [`systemctl disable --now ${name}`, ...alsoInstance('stop')],
      check: `! systemctl is-active --quiet ${instance}`,
      undo: [`systemctl enable --now ${name}`, ...alsoInstance('start')],
      needs: [facts.former(service.id), ...(mount ? [facts.mount(mount.path), facts.former(mount.id)] : [])],
      elementIds: [service.id],
    };
    return [step];
  });
}

function pauseSteps(service: Service, { before, after, blankIds, manualIds }: ChangeContext): readonly ChangeStep[] {
  const { id, name } = service;
  const next = after.index.find(Service, id) ?? service;
  const hostIds = candidateServersOf(service).filter(
    (one) => candidateServersOf(next).includes(one) && !blankIds.has(one),
  );
  const stop = { phase: 'cluster', stage: 'data-check', rank: -2, provides: [facts.stopped(id)] } as const;
  const start = { phase: 'clients', stage: 'start-services', removes: [facts.stopped(id)] } as const;
  if (!startsAtBoot(service, before) || !startsAtBoot(next, after) || manualIds.has(id)) {
    const step = (title: string, explanation: string): ChangeStep =>
      manualStep('first', { title, explanation, hostIds, elementIds: [] });
    return [
      {
        ...step(`Stop ${name} by hand`, 'Its storage changes. Make sure that nothing starts it on any host.'),
        outcome: 'unknown',
        check: `! systemctl is-active --quiet ${quoteShell(daemonUnit(service, before.index.design.targetOs))}`,
        ...stop,
      },
      {
        ...step(
          `Start ${name} by hand`,
          'Start it on the hosts that run it in the target, unless a cluster has done so.',
        ),
        ...start,
      },
    ];
  }
  const { targetOs } = before.index.design;
  const { companions } = workloadOf(service, targetOs);
  const daemon = quoteShell(daemonUnit(service, targetOs));
  const units = [...new Set([serviceUnit(service, targetOs), daemonUnit(service, targetOs)])].map(quoteShell).join(' ');
  // A socket unit would start the service again.
  const sockets = companions.filter((one) => one.endsWith('.socket')).map(quoteShell);
  const stopAll = [...sockets.map((one) => `systemctl stop ${one} 2>/dev/null || true`), `systemctl stop ${units}`];
  const startAll = [
    ...sockets.map((one) => `! systemctl is-enabled --quiet ${one} || systemctl start ${one}`),
    `systemctl start ${units}`,
  ];
  const common = { hostIds, elementIds: [] } as const;
  return [
    {
      ...common,
      ...stop,
      title: `Stop ${name}`,
      impact: 'interrupts',
      outage: { services: [name] },
      explanation: 'Its storage changes. A later step starts it again.',
      commands: stopAll,
      check: `! systemctl is-active --quiet ${daemon}`,
      undo: startAll,
    },
    {
      ...common,
      ...start,
      title: `Start ${name} again`,
      impact: 'none',
      commands: startAll,
      check: `systemctl is-active --quiet ${daemon}`,
      undo: stopAll,
    },
  ];
}
