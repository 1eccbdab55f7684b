import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import { reachedTest } from '#bundle/plan/expectedName.ts';
import { fromRunbook } from '#bundle/plan/fromRunbook.ts';
import { installCommands } from '#bundle/plan/installFiles.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import {
  Disk,
  Filesystem,
  filesystemStateKey,
  formatStep,
  isUnusedDisk,
  mkfsLine,
  volumeGroupOn,
} from '#kinds/common/index.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { FENCE_WRAPPER } from '../config/fenceWrapper.ts';
import type { ResourcePlan } from '../config/planResource.ts';
import { preferredServerOf, serversOf, withDisk } from '../runbook/resourceHosts.ts';
import { expectedResource, standaloneFile } from './optionSteps.ts';

/**
 * The files and the ext4 or XFS filesystems of a new resource, which the steps of the runbook bring up. Undefined if one of its
 * disks is not empty, or if it holds a volume group or a cluster filesystem.
 */
export function newResourceSteps(plan: ResourcePlan, context: ChangeContext): readonly ChangeStep[] | undefined {
  const { before, after } = context;
  const { name, resource, volumes, replicas } = plan;
  const elementIds = [resource.id, ...volumes.map(({ id }) => id), ...replicas.map(({ replica }) => replica.id)];
  const disks = withDisk(plan)
    .flatMap(({ replica }) =>
      replica.disks.flatMap(({ backingId, metaId }) => [backingId, ...(metaId === undefined ? [] : [metaId])]),
    )
    .map((id) => after.index.find(Disk, id));
  const filesystems = volumes.flatMap(({ id }) => after.index.by(Filesystem, 'backingId', id));
  const formats = filesystems.flatMap((filesystem) => formatSteps(filesystem, plan, context));
  const isCovered =
    disks.every((disk) => disk && isUnusedDisk(disk, before.index)) &&
    volumes.every((volume) => volumeGroupOn(volume) === '') &&
    formats.length === filesystems.length;
  if (!isCovered) return undefined;
  const files = replicas.map(({ host, replica }): ChangeStep => {
    const shared = [
      FENCE_WRAPPER,
      ...(before.files.has(`hosts/${host}/etc/drbd.conf`) ? [] : ['etc/drbd.conf', 'etc/drbd.d/global_common.conf']),
    ];
    const missing = shared.flatMap((path) =>
      before.files.has(`hosts/${host}/${path}`) && path !== FENCE_WRAPPER
        ? []
        : (after.files.get(`hosts/${host}/${path}`) ?? []),
    );
    return {
      phase: 'files',
      stage: 'built-in',
      title: `Install the definition of the DRBD resource ${name}`,
      impact: 'none',
      hostIds: [replica.serverId],
      commands: [
        `need_new_file /etc/drbd.d/${name}.res`,
        ...[...missing, standaloneFile(plan, host)].flatMap(installCommands),
        // An invalid file would make drbdadm fail for the running resources too.
        `drbdadm dump all >/dev/null || { restore_files; fail 'drbdadm rejects ${name}.res, so it was removed again'; }`,
      ],
      check: reachedTest(expectedResource(undefined, plan, context)),
      undo: ['restore_files'],
      needs: [facts.packages],
      provides: [facts.file(`/etc/drbd.d/${name}.res`)],
      elementIds,
    };
  });
  return [...files, ...formats];
}

function formatSteps(filesystem: Filesystem, plan: ResourcePlan, { after }: ChangeContext): readonly ChangeStep[] {
  const hostId = preferredServerOf(plan, after)?.replica.serverId ?? serversOf(plan.replicas)[0] ?? '';
  const device = after.paths.systemPath(filesystem.id, hostId)?.device ?? '';
  const mkfs = mkfsLine(filesystem, device);
  if (mkfs === undefined) return [];
  const step = formatStep({
    phase: 'shared-storage',
    stage: 'filesystem',
    hostIds: [hostId],
    type: filesystem.fsType,
    device,
    name: plan.name,
    thing: filesystemStateKey(device),
    run: mkfs,
    elementIds: [filesystem.id],
  });
  return [fromRunbook(step, 'The filesystem is kept.')];
}
