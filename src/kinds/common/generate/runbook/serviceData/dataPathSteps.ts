import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { ElementId } from '#core/model/element.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { shellCommand } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { Service } from '../../../model/elements/index.ts';
import type { Role } from '../../../model/presets/servicePresets.ts';
import { workloadOf } from '../../../model/presets/workload.ts';
import { configuredServices } from '../../../model/services/configuredServices.ts';
import { servicesIn } from '../../../model/services/servicesOn.ts';
import { staysWith } from '../../../model/services/staysWith.ts';
import { candidateServersOf, isBelow } from '../../../model/storage/dataMount.ts';
import { mountsOn } from '../../../model/storage/mountsOf.ts';
import { dataPlaces, type DataPlace } from './dataPlaces.ts';

/** The functions of library/dataPaths.sh for software whose own configuration says where its data is. */
const FUNCTIONS: Partial<Record<Role, { readonly what: string; readonly set?: string; readonly need: string }>> = {
  dovecot: { what: 'mail location', set: 'set_mail_location', need: 'need_mail_paths' },
  nginx: { what: 'document root', set: 'set_document_root', need: 'need_document_root' },
  samba: { what: 'writable shares', need: 'need_share_paths' },
};

/** True if a step of the service calls library/dataPaths.sh. */
export function configuresDataPaths({ role }: Service): boolean {
  return role in FUNCTIONS || role === 'guest';
}

/** Points such software at its data directory, and stops before it starts with data that would not fail over. */
export function dataPathSteps(context: ViewContext): readonly RunbookStep[] {
  const places = dataPlaces(context);
  return [
    ...places.flatMap((place) => [...settingSteps(place, context), ...deliverySteps(place, context)]),
    ...configuredServices(context.index)
      .filter(({ role }) => role === 'guest')
      .flatMap((guest) => guestSteps(guest, places, context)),
  ];
}

function settingSteps(place: DataPlace, context: ViewContext): readonly RunbookStep[] {
  const { service, hostId, mount } = place;
  const functions = FUNCTIONS[service.role];
  if (!functions) return [];
  const { what, set, need } = functions;
  const { label, directories } = workloadOf(service, context.index.design.targetOs);
  const scope = { hostIds: [hostId], elementIds: [service.id, mount.id] };
  const setting = (name: string): RunbookStep => ({
    ...scope,
    phase: 'files',
    stage: 'service-paths',
    title: `Set the ${what} of ${label} to ${service.dataPath}`,
    run: shellCommand(name, service.dataPath),
    undo: 'The setting is kept.',
  });
  // With directories to move, the software keeps its paths.
  const isSet = set !== undefined && directories.length === 0 && !wouldPublishOthers(place, context);
  return [
    ...(isSet ? [setting(set)] : []),
    ...checksOf(place.mountedBy === 'hand', {
      ...scope,
      title: `Check the ${what} of ${label}`,
      run: shellCommand(need, service.dataPath, ...storagePaths(hostId, context), ...directories),
    }),
  ];
}

/** A document root is public, so it must be a directory of its own. */
function wouldPublishOthers({ service, mount }: DataPlace, { index }: ViewContext): boolean {
  const others = servicesIn(mount, index).filter(({ id }) => id !== service.id);
  const paths = [mount.path, ...others.map(({ dataPath }) => dataPath)];
  return service.role === 'nginx' && paths.some((path) => isBelow(path, service.dataPath));
}

/** Postfix would go on delivering to /var/mail, where Dovecot no longer looks. */
function deliverySteps({ service, hostId }: DataPlace, { index }: ViewContext): readonly RunbookStep[] {
  if (service.role !== 'dovecot') return [];
  return configuredServices(index)
    .filter((one) => one.role === 'smtp' && candidateServersOf(one).includes(hostId) && staysWith(one, service, index))
    .map((postfix) => ({
      phase: 'files',
      stage: 'service-paths',
      rank: 1,
      title: `Let Postfix deliver local mail to ${service.dataPath}`,
      hostIds: [hostId],
      run: shellCommand('set_mail_spool', service.dataPath),
      undo: 'The setting is kept.',
      elementIds: [service.id, postfix.id],
    }));
}

function guestSteps(guest: Service, places: readonly DataPlace[], context: ViewContext): readonly RunbookStep[] {
  const { label, parameters } = workloadOf(guest, context.index.design.targetOs);
  const own = places.filter(({ service }) => service.id === guest.id);
  const config = parameters['config'];
  if (config === undefined || (own.length === 0 && !guest.rawVolumes?.length)) return [];
  return candidateServersOf(guest).flatMap((hostId) =>
    checksOf(own[0]?.mountedBy !== 'host', {
      hostIds: [hostId],
      elementIds: [guest.id],
      title: `Check the disk images of ${label}`,
      run: shellCommand('need_guest_disks', config, ...storagePaths(hostId, context)),
    }),
  );
}

/** A check before the service starts, and again in the verification. */
function checksOf(startsWithCluster: boolean, check: Omit<RunbookStep, 'phase' | 'stage'>): readonly RunbookStep[] {
  const phases = [startsWithCluster ? 'cluster' : 'clients', 'verify'] as const;
  return phases.map((phase) => ({ ...check, phase, stage: 'data-check' }));
}

function storagePaths(hostId: ElementId, { index }: ViewContext): readonly string[] {
  const paths = mountsOn(index, hostId).flatMap(({ path }) => (isPlainPath(path) && path !== '/' ? path : []));
  return [...new Set(paths)].sort();
}
