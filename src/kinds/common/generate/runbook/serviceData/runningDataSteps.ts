import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { shellCommand } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { candidateServersOf } from '../../../model/storage/dataMount.ts';
import { Server } from '../../../model/elements/index.ts';
import { isExternalAtBoot } from '../../../simulation/externalStorage.ts';
import { mountsOn } from '../../../model/storage/mountsOf.ts';
import { dataOwner } from '../../../model/services/serviceData.ts';
import { presetOf } from '../../../model/presets/servicePresets.ts';
import { workloadOf } from '../../../model/presets/workload.ts';
import { boundDirectories } from './bindSteps.ts';
import { dataPlaces, type DataPlace } from './dataPlaces.ts';

/** Only data fails over, not configuration. An unconfigured Postfix on the other host would bounce the queued mail. */
export const SAME_SETTINGS =
  'First copy the configuration of the services in `/etc`, including certificates, to every host that can run them. Only their data fails over.';

type Part = Omit<RunbookStep, 'hostIds' | 'elementIds'>;

/** Checks that each service uses its data on the intended volume, and could use it on its other hosts. */
export function runningDataSteps(context: ViewContext): readonly RunbookStep[] {
  return dataPlaces(context).flatMap((at) =>
    [...openFileParts(at, context), ...ownerParts(at, context)].map((part) => ({
      ...part,
      hostIds: [at.hostId],
      elementIds: [at.service.id, at.mount.id],
    })),
  );
}

function openFileParts(at: DataPlace, context: ViewContext): readonly Part[] {
  const { service, mount, hostId } = at;
  const { index, paths } = context;
  const { label, daemon, agent, user } = workloadOf(service, index.design.targetOs);
  // The processes of an OCF agent belong to no unit of their own.
  const processes = agent === undefined ? daemon : user === 'root' ? undefined : `user:${user}`;
  const others = mountsOn(index, hostId)
    .filter((other) => !isExternalAtBoot(other))
    .flatMap(({ path }) => (isPlainPath(path) && path !== '/' ? path : []));
  const mounts = [...new Set([mount.path, ...others.sort()])].join(' ');
  const type = presetOf(service).data === 'database' ? 'database' : 'other';
  const device = paths.systemPath(mount.sourceId, hostId)?.device;
  const lines = [
    ...(device?.startsWith('/dev/') ? [shellCommand('need_source', mount.path, device)] : []),
    ...(processes ? [shellCommand('need_open_files', type, processes, mounts, ...boundDirectories(at, context))] : []),
  ];
  const title = `Check that the open files of ${label} are on ${mount.path}`;
  return lines.length === 0 ? [] : [{ phase: 'verify', stage: 'data-check', rank: 1, title, run: lines.join('\n') }];
}

/** For drbd-reactor and manual switchover. Pacemaker compares the IDs through node attributes. */
function ownerParts({ service, mountedBy }: DataPlace, { index }: ViewContext): readonly Part[] {
  const hosts = candidateServersOf(service).flatMap((id) => index.find(Server, id)?.hostName ?? []);
  if (mountedBy !== 'hand' || hosts.length < 2) return [];
  const owner = dataOwner(service, index.design.targetOs);
  const title = `Check that ${owner} has the same ID on all hosts`;
  const part = { stage: 'data-check', title, run: shellCommand('need_owner_ids', owner, ...hosts) } as const;
  return [
    { ...part, phase: 'cluster', wants: SAME_SETTINGS },
    { ...part, phase: 'verify' },
  ];
}
