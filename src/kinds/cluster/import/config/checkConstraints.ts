import { memoize } from '#core/lazy.ts';
import type { ElementBase } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isTrue, type Primitive } from '#formats/pacemaker/pacemakerConfig.ts';
import { settingOf } from '#formats/config/source.ts';
import { isBelow, presetOf, workloadOf } from '#kinds/common/index.ts';
import { kindOf, parameterOf, pathsOf } from '#formats/pacemaker/agents.ts';
import { logicalVolumeAt } from '#kinds/common/import/config/devices.ts';
import { softwareOf } from '../../model/softwareOf.ts';
import type { ClusterScope } from './clusterScope.ts';
import { type ImportedFilesystem } from './importFilesystem.ts';
import { linksFrom, type Family } from './resourceGraph.ts';

/** Records a mistake for each constraint that is missing between a filesystem and what it depends on. */
export function checkFilesystems(scope: ClusterScope, filesystems: readonly ImportedFilesystem[]): void {
  const { graph } = scope;
  const dlm = graph.families.filter(({ primitives }) => primitives.some((one) => kindOf(one) === 'dlm'));
  const hasLockDaemon = graph.families.some(({ primitives }) =>
    primitives.some((one) => kindOf(one) === 'lock-daemon'),
  );
  for (const filesystem of filesystems) {
    const {
      primitive,
      mounts: [mount],
    } = filesystem;
    if (!mount) continue;
    checkPromotionConstraints(scope, filesystem, mount, filesystem.device?.storage.id ?? '');
    const fsType = parameterOf(primitive, 'fstype');
    const logical = /^(?:gfs2|ocfs2)$/.test(fsType ?? '')
      ? logicalVolumeAt(parameterOf(primitive, 'device') ?? '')
      : undefined;
    if (logical && filesystem.device?.logicalVolume !== undefined && filesystem.family.clone && !hasLockDaemon) {
      scope.draft.mistake(
        mount,
        'cluster/lock-manager-missing',
        primitive.at,
        `Several nodes use the volume group ${logical.group}, but the cluster runs neither lvmlockd nor clvmd.`,
      );
    }
    if (fsType === 'gfs2' && dlm.length === 0 && !parameterOf(primitive, 'options')?.includes('lock_nolock')) {
      scope.draft.mistake(mount, 'cluster/lock-manager-missing', primitive.at, {
        message: `${primitive.id} mounts GFS2, but the cluster does not run the lock manager (ocf:pacemaker:controld).`,
        // A lock manager outside the cluster may exist if the filesystem is mounted.
        effect: scope.config.status?.running.some(({ id }) => id === primitive.id)
          ? undefined
          : { type: 'prevents-start', elementIds: filesystem.mounts.map(({ id }) => id) },
      });
    } else if ((fsType === 'gfs2' || fsType === 'ocfs2') && dlm.length > 0) {
      requireDependency(scope, filesystem, mount, { families: dlm, action: 'start', what: 'the lock manager' });
      const { clone } = filesystem.family;
      if (clone && !dlm.includes(filesystem.family) && !isTrue(settingOf(clone.meta, 'interleave'))) {
        scope.draft.mistake(
          mount,
          'cluster/clone-not-interleaved',
          clone.at,
          `${clone.id} lacks interleave=true, so a restart of the lock manager on one node unmounts it on all.`,
        );
      }
    }
  }
  checkGroupOrder(scope, filesystems);
}

type Dependent = Pick<ImportedFilesystem, 'primitive' | 'family'>;

const drbdByVolume = memoize(
  ({ drbd }: ClusterScope) =>
    new Map(
      [...drbd].flatMap(([family, list]) =>
        list.flatMap(({ resource, volumes }) => volumes.map(({ id }) => [id, { family, resource }] as const)),
      ),
    ),
);

/** If a resource's storage is on DRBD, records on `element` the missing constraints between the resource and the DRBD clone. */
export function checkPromotionConstraints(
  scope: ClusterScope,
  user: Dependent,
  element: ElementBase,
  storageId: string,
): void {
  const data = drbdByVolume(scope).get(storageId);
  if (!data?.family.clone || scope.isExcerpt) return;
  const what = `the promotion of ${data.resource.name}`;
  requireDependency(scope, user, element, { families: [data.family], action: 'promote', what });
}

function requireDependency(
  { draft, graph }: ClusterScope,
  { primitive, family }: Dependent,
  element: ElementBase,
  {
    families,
    action,
    what,
  }: { readonly families: readonly Family[]; readonly action: 'start' | 'promote'; readonly what: string },
): void {
  const isColocated =
    families.includes(family) ||
    linksFrom(family).some(
      ({ clone, isPromoted, isMandatory }) =>
        isMandatory && families.includes(clone) && (isPromoted || action === 'start'),
    );
  // The lock manager runs on every node, so it needs only an order constraint, not a colocation.
  if (!isColocated && action === 'promote') {
    draft.mistake(
      element,
      'cluster/colocation-missing',
      primitive.at,
      `No mandatory colocation ties ${primitive.id} to ${what}, so Pacemaker may start it on a secondary.`,
    );
  }
  const isWanted = (earlier: Primitive, done: string): boolean =>
    (done === action || action === 'start') &&
    families.some((one) => one === graph.familyOf(earlier.id)) &&
    kindOf(earlier) === (action === 'start' ? 'dlm' : 'drbd');
  if (!graph.startsAfter(primitive, isWanted)) {
    draft.mistake(
      element,
      'cluster/order-missing',
      primitive.at,
      `No mandatory order starts ${primitive.id} after ${what}, so ${kindOf(primitive) === 'filesystem' ? 'the mount' : 'its start'} can fail.`,
    );
  }
}

/** Records a mistake if a service that stores data precedes all filesystems of its group, because it would start too early. */
function checkGroupOrder({ draft, graph }: ClusterScope, filesystems: readonly ImportedFilesystem[]): void {
  const seen = new Set<string>();
  for (const {
    primitive,
    mounts: [mount],
  } of filesystems) {
    const group = graph.parentOf(primitive.id);
    if (!mount || group?.form !== 'group' || seen.has(group.id)) continue;
    seen.add(group.id);
    const members = graph.primitivesOf(group.id);
    const early = members
      .slice(0, members.indexOf(primitive))
      .find((one) => /^(?:export|nfs-server)$/.test(kindOf(one)) || storesData(one));
    if (early)
      draft.mistake(
        mount,
        'cluster/group-order-wrong',
        early.at,
        `In the group ${group.id}, ${early.id} starts before the filesystem ${primitive.id}.`,
      );
  }
}

/** Records a mistake for each constraint that is missing between a service and the filesystems that hold its data. */
export function checkServices(scope: ClusterScope, filesystems: readonly ImportedFilesystem[]): void {
  const { draft, graph, config } = scope;
  const byPath = groupBy(filesystems, ({ mounts }) => mounts[0]?.path);
  const byFamily = groupBy(filesystems, ({ family }) => family);
  const around = (path: string): readonly ImportedFilesystem[] => {
    const folders = path.slice(0, 300).split('/');
    return folders.flatMap((_, at) =>
      at > 0 ? (byPath.get(folders.slice(0, at + 1).join('/'))?.slice(0, 10) ?? []) : [],
    );
  };
  const byPrimitive = new Map(filesystems.map((one) => [one.primitive, one]));
  const orderedBefore = (service: Primitive): readonly ImportedFilesystem[] => {
    const found: ImportedFilesystem[] = [];
    graph.startsAfter(service, (earlier) => {
      const filesystem = byPrimitive.get(earlier);
      if (filesystem) found.push(filesystem);
      // A filesystem before another service that stores data belongs to that service.
      return filesystem !== undefined || storesData(earlier);
    });
    return found;
  };
  const unused = filesystems.find(({ family }) => !family.clone && !family.primitives.some(usesFiles));
  for (const service of config.resources) {
    const family = graph.familyOf(service.id);
    if (service.form !== 'primitive' || !usesFiles(service) || !family) continue;
    const role = storesData(service) ? softwareOf(service) : undefined;
    const directories = role ? workloadOf({ role }, scope.targetOs).directories : [];
    const named = [...pathsOf(service), ...directories].flatMap(around);
    const own = role ? (byFamily.get(family) ?? []) : [];
    // A service also depends on a filesystem that is mounted inside one of its directories.
    const inside =
      own.length > 0
        ? []
        : filesystems.filter(({ mounts: [mount] }) => mount && directories.some((path) => isBelow(mount.path, path)));
    const known = [...named, ...own, ...inside];
    // If its directories are configured elsewhere, an order after a filesystem shows where its data is.
    const needed = known.length > 0 || !role ? known : orderedBefore(service);
    const [first] = needed;
    const mount = first?.mounts[0];
    if (!first && role && !family.clone && unused?.mounts[0]) {
      const message = `Nothing ties ${service.id} to a filesystem, and no service uses ${unused.primitive.id} at ${unused.mounts[0].path}.`;
      draft.mistake(unused.mounts[0], 'cluster/service-without-constraints', service.at, message);
    }
    if (!first || !mount) continue;
    const near = new Set([family, ...linksFrom(family).map(({ clone }) => clone)]);
    // Each path in a parameter needs its own filesystem.
    const [apart] = [needed, ...pathsOf(service).map(around)].flatMap((list) =>
      list.some((one) => near.has(one.family) || one.family.clone) ? [] : list,
    );
    if (apart?.mounts[0]) {
      draft.mistake(
        apart.mounts[0],
        'cluster/colocation-missing',
        service.at,
        `No colocation ties ${service.id} to ${apart.primitive.id}, so it can run on a node without ${apart.mounts[0].path}.`,
      );
    }
    // Skip filesystems in the service's own group, because a separate rule checks the order within a group.
    const group = graph.parentOf(service.id);
    const primitives = new Set(needed.map(({ primitive }) => primitive));
    if ([...primitives].some(({ id }) => group?.form === 'group' && graph.parentOf(id) === group)) continue;
    if (!graph.startsAfter(service, (earlier) => primitives.has(earlier))) {
      draft.mistake(
        mount,
        'cluster/order-missing',
        service.at,
        `No mandatory order starts ${service.id} after ${first.primitive.id}, so it can start without ${mount.path}.`,
      );
    }
  }
}

function usesFiles(primitive: Primitive): boolean {
  return /^(?:service|export|nfs-server)$/.test(kindOf(primitive));
}

function storesData(primitive: Primitive): boolean {
  const role = kindOf(primitive) === 'service' ? softwareOf(primitive) : undefined;
  return role !== undefined && presetOf({ role }).data !== 'optional';
}
