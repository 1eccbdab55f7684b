import type { AppliedEffect } from '#core/model/defect.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isTrue, matchOf, type Primitive } from '#formats/pacemaker/pacemakerConfig.ts';
import { settingOf, type Located } from '#formats/config/source.ts';
import { kindOf, parameterOf, readSeconds } from '#formats/pacemaker/agents.ts';
import { INFINITY, isPromotedRole } from '#formats/pacemaker/cib.ts';
import type { ReplicatedResource } from '#kinds/common/import/config/storageProviders.ts';
import type { ClusterScope } from './clusterScope.ts';
import type { Placement } from './placeFamily.ts';
import { isPromotable, promotedMax, type Family } from './resourceGraph.ts';

/** Matches each DRBD agent in a cluster to its DRBD resource, and adds the DRBD resources that no file defines. */
export function importDrbdAgents(scope: ClusterScope, place: (family: Family) => Placement): void {
  const { draft, graph, servers, cluster, config } = scope;
  const replication = scope.storage.replication();
  if (!replication) return;
  const members = new Set(servers);
  const own = replication.resources.filter(({ replicas }) => replicas.some(({ server }) => members.has(server)));
  const byName = new Map(own.map((imported) => [imported.resource.resourceName, imported]));
  const preferences = groupBy(
    config.locations.filter((one) => isPromotedRole(one.role) && one.score > 0 && matchOf(one).match !== 'attributes'),
    ({ resourceId }) => graph.familyOf(resourceId),
  );
  for (const family of graph.families) {
    for (const primitive of family.primitives.filter((one) => kindOf(one) === 'drbd')) {
      const name = parameterOf(primitive, 'drbd_resource');
      if (name === undefined) continue;
      const imported =
        byName.get(name) ?? replication.addUndefined(name, place(family).servers.slice(0, MAX_NODES), primitive.at);
      const { resource } = imported;
      byName.set(name, imported);
      scope.drbd.set(family, [...(scope.drbd.get(family) ?? []), imported]);
      draft.set(resource, 'resourceName', name, primitive.at);
      if (!imported.isDefined && family.clone && promotedMax(family.clone) > 1)
        draft.assume(resource, 'mode', 'dual-primary');
      if (cluster.manager === 'drbd-reactor') continue;
      checkClone(scope, primitive, family, imported);
      for (const { at, score } of preferences.get(family) ?? []) {
        const amount = score >= INFINITY ? 'INFINITY' : score;
        draft.mistake(
          resource,
          'cluster/promoted-role-preferred',
          at,
          `A location score of ${amount} for the promoted role of ${name} can outweigh the state of its data.`,
        );
      }
    }
  }
}

/** The maximum number of nodes in a DRBD resource. */
const MAX_NODES = 32;

function checkClone(
  { draft, servers, config }: ClusterScope,
  primitive: Primitive,
  { clone }: Family,
  { resource, replicas, isDefined }: ReplicatedResource,
): void {
  const wrong = ({ at }: Located, message: string, effect?: AppliedEffect): void =>
    draft.mistake(resource, 'cluster/drbd-clone-misconfigured', at, { message, effect });
  if (!clone || !isPromotable(clone)) {
    wrong(
      clone ?? primitive,
      `${primitive.id} is not in a promotable clone, so Pacemaker never promotes ${resource.name}.`,
    );
    return;
  }
  const meta = [...clone.meta, ...primitive.meta];
  const isRunning = config.status?.running.some(({ id }) => id === primitive.id);
  if (!isTrue(settingOf(meta, 'notify')))
    wrong(
      clone,
      `${clone.id} lacks notify=true, which the DRBD agent requires.`,
      isRunning ? undefined : { type: 'prevents-start', elementIds: [resource.id] },
    );
  const [instances, promoted] = [settingOf(meta, 'clone-max'), settingOf(meta, 'promoted-max', 'master-max')];
  const nodes = replicas.filter(({ server }) => servers.includes(server)).length;
  if (isDefined && instances && Number(instances.value) < nodes) {
    wrong(
      instances,
      `${clone.id} runs at most ${instances.value} instances, but ${nodes} nodes of the cluster have ${resource.name}.`,
    );
  }
  const allowed = resource.mode === 'dual-primary' ? 2 : 1;
  if (isDefined && promoted && Number(promoted.value) > allowed) {
    wrong(
      promoted,
      `${clone.id} promotes ${promoted.value} instances, but ${resource.name} allows ${allowed === 1 ? 'one primary' : 'two primaries'}.`,
    );
  }
  const monitors = primitive.operations.filter(({ name }) => name === 'monitor');
  const intervals = (ofPromoted: boolean): number[] =>
    monitors
      .filter(({ settings }) => isPromotedRole(settingOf(settings, 'role')?.value) === ofPromoted)
      .map(({ settings }) => readSeconds(settingOf(settings, 'interval')?.value ?? '0'));
  const [[primary = 0], [secondary = 0]] = [intervals(true), intervals(false)];
  if (primary === 0 || secondary === 0 || primary === secondary) {
    const message = `${primitive.id} does not have one monitor for each role with different intervals, so a failure can go unnoticed.`;
    draft.mistake(resource, 'cluster/drbd-monitor-missing', monitors[0]?.at ?? primitive.at, message);
  }
}
