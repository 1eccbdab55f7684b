import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { fromRunbook } from '#bundle/plan/fromRunbook.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import { singleLine } from '#bundle/runbook/singleLine.ts';
import type { ElementId } from '#core/model/element.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { Service } from '../../model/elements/service.ts';
import { dataOwner } from '../../model/services/serviceData.ts';
import { presetOf } from '../../model/presets/servicePresets.ts';
import { resourceAgentOf, workloadOf } from '../../model/presets/workload.ts';
import { dataPlaces } from '../runbook/serviceData/dataPlaces.ts';
import { usesBinds } from './relocationSteps.ts';

/** The hosts that could not run the service before. */
export function joiningHostsOf(service: Service, { before, blankIds }: ChangeContext): readonly ElementId[] {
  const old = before.index.find(Service, service.id);
  return candidateServersOf(service).filter((id) => !old || blankIds.has(id) || !candidateServersOf(old).includes(id));
}

/** What the runbook's steps lack for a service that is new, or new on a host, while the cluster runs. */
export function addServiceSteps(service: Service, context: ChangeContext): readonly ChangeStep[] {
  const { before, after } = context;
  const joiningIds = joiningHostsOf(service, context);
  if (joiningIds.length === 0) return [];
  const isNew = !before.index.get(service.id);
  const own = context.newSteps.filter(({ elementIds }) => elementIds.includes(service.id));
  const places = dataPlaces(after).filter((place) => place.service === service && place.mountedBy === 'cluster');
  const hostIds = places.map(({ hostId }) => hostId);
  const mount = places[0]?.mount;
  const onActiveHost = (step: RunbookStep, path: string): ChangeStep => ({
    ...fromRunbook(step, 'The data is kept.'),
    // If the cluster has the mount already, the data is in place before the cluster learns of the service.
    ...(waitsForMount(service, context)
      ? { needs: [facts.element(mount?.id ?? ''), facts.stopped(service.id)] }
      : { phase: 'cluster', stage: 'data-check', rank: Number(step.stage === 'copy-data') }),
    hostIds,
    explanation: `This is done on the host that has ${path} mounted, with the files of that host.`,
    done: `! mountpoint -q ${quoteShell(path)} || { ${step.done ?? 'false'}; }`,
    check: `! mountpoint -q ${quoteShell(path)} || { ${step.done ?? 'true'}; }`,
  });
  const data = own.flatMap((step) =>
    isNew && mount && (step.stage === 'create-data' || step.stage === 'copy-data')
      ? onActiveHost(step, mount.path)
      : [],
  );
  const idle = own.flatMap(({ stage, done, destroys, hostIds: ids }): ChangeStep[] => {
    if (!stage.startsWith('stop-') || !destroys) return [];
    const check = `{ ${done ?? 'false'}; } || confirm ${quoteShell(destroys.name)} ${quoteShell(singleLine(destroys.what))}`;
    const title = `Check that ${destroys.name} is not running outside the cluster`;
    const step = { title, hostIds: ids, commands: [check], undo: 'It changes nothing.', elementIds: [service.id] };
    return [{ ...step, phase: 'preflight', stage: 'service-instance', impact: 'none' }];
  });
  const owner = dataOwner(service, after.index.design.targetOs);
  const sameOwner: ChangeStep = {
    phase: 'cluster',
    stage: 'data-check',
    rank: -1,
    title: `Check that the user ${owner} has the same ID on all hosts`,
    impact: 'none',
    explanation: `Otherwise the files of ${service.name} would have the wrong owner after a failover. Only data fails over, so also copy its configuration to every host.`,
    hostIds,
    commands: [],
    check: `numeric_ids_of ${owner} >/dev/null`,
    same: `numeric_ids_of ${owner}`,
    undo: 'It changes nothing.',
    elementIds: [service.id],
  };
  const { standard, provider, type } = resourceAgentOf(workloadOf(service, after.index.design.targetOs));
  const configure = manualStep('first', {
    title: `Set up ${service.name} on its new hosts by hand`,
    explanation: `The imported files do not show how it finds its data. Install it in the same version as on its other hosts, and copy its configuration from there.`,
    hostIds: joiningIds,
    outcome: 'partial',
    check:
      standard === 'ocf'
        ? `[ -x ${quoteShell(`/usr/lib/ocf/resource.d/${provider}/${type}`)} ]`
        : `systemctl cat ${quoteShell(type)} >/dev/null`,
    needs: [facts.packages],
    elementIds: [service.id],
  });
  return [
    ...idle,
    ...(isNew && presetOf(service).isKolabDaemon ? own.flatMap((step) => takeOverSteps(service, step)) : []),
    ...data,
    ...(hostIds.length > 1 ? [sameOwner] : []),
    ...(usesBinds(service, context) ? [] : [configure]),
    ...(isNew ? switchoverStartSteps(service, context) : []),
  ];
}

/** Without a cluster manager, neither the boot nor the new switchover script starts the service by itself. */
function switchoverStartSteps(service: Service, { after }: ChangeContext): readonly ChangeStep[] {
  const hostIds = dataPlaces(after)
    .filter((place) => place.service.id === service.id && place.mountedBy === 'hand')
    .flatMap(({ hostId }) => (managerOn(hostId, after.managers) ? [] : hostId));
  if (hostIds.length === 0) return [];
  const step = manualStep('first', {
    title: 'Start the new services by hand',
    explanation:
      'Run the switchover script with start on the current primary. Services that are running are not interrupted.',
    hostIds,
    elementIds: [service.id],
  });
  return [{ ...step, phase: 'clients', stage: 'start-services' }];
}

/** The time for the copy of the data and for the start of the daemons. */
const TAKE_OVER_SECONDS = 300;

/** A Kolab daemon is new only to the design. It already serves clients when the plan stops it. */
function takeOverSteps({ name }: Service, step: RunbookStep): readonly ChangeStep[] {
  if (step.stage !== 'stop-services') return [];
  const explanation = `${name} is down from here until a later step lets the cluster start it. Logins, IMAP or mail delivery fail meanwhile.`;
  return [
    {
      ...fromRunbook(step),
      impact: 'interrupts',
      explanation,
      outage: { services: [name], seconds: TAKE_OVER_SECONDS },
    },
  ];
}

/** True if the data of a new service can be put in place only after the plan has mounted its filesystem. */
function waitsForMount(service: Service, { before, after }: ChangeContext): boolean {
  return dataPlaces(after).some(({ service: { id }, mount }) => {
    const old = before.index.get(mount.id);
    return id === service.id && !(old && 'path' in old && old.path === mount.path);
  });
}
