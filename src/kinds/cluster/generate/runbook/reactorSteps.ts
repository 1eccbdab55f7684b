import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isEnabledCheck } from '#kinds/common/index.ts';
import { startLists } from '../../model/startLists.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { drbdNameOf } from '../config/promoterToml.ts';
import { clusterHosts } from './clusterHosts.ts';

const CHECKSUMS = "find /etc/drbd-reactor.d -name '*.toml' -exec sha256sum {} + | sort";
/** The path of the file that holds the checksums of the configuration files that drbd-reactor last loaded on this host. */
const LOADED = '"$STATE/$DESIGN/drbd-reactor.sha256"';

/** Starts drbd-reactor on each node. It needs only its configuration files and relies on DRBD quorum. */
export function reactorSteps(plan: ClusterPlan, index: DesignIndex): readonly RunbookStep[] {
  const hostIds = clusterHosts(plan, index).map(({ id }) => id);
  const common = { hostIds, elementIds: [plan.cluster.id] };
  return [
    {
      ...common,
      phase: 'cluster',
      stage: 'drbd-reactor',
      title: 'Enable and start drbd-reactor',
      done: isEnabledCheck('drbd-reactor'),
      run: 'systemctl enable --now drbd-reactor',
      check: isEnabledCheck('drbd-reactor'),
    },
    {
      ...common,
      phase: 'cluster',
      stage: 'drbd-reactor',
      rank: 1,
      title: 'Reload drbd-reactor if its configuration has changed',
      // drbd-reactor reads its files only at startup and on a reload.
      done: `cmp -s <(${CHECKSUMS}) ${LOADED}`,
      run: `systemctl reload drbd-reactor
mkdir -p "$STATE/$DESIGN"
${CHECKSUMS} >${LOADED}`,
    },
    ...votingSteps(plan),
    ...startLists(plan.units).map(({ data, serverIds }) => ({
      phase: 'verify' as const,
      stage: 'cluster-idle' as const,
      title: `Check that drbd-reactor runs the services of ${drbdNameOf(data)} on only one node`,
      hostIds: serverIds,
      run: `drbd-reactorctl status ${drbdNameOf(data)} || true`,
      // The systemd target is active only where the resource is primary (drbd-reactor.promoter(5)).
      check: `services=$(systemd-escape --template=drbd-services@.target ${drbdNameOf(data)}) &&
case "$(drbdadm role ${drbdNameOf(data)})" in
  Primary*) systemctl is-active --quiet "$services" ;;
  *) ! systemctl is-active --quiet "$services" ;;
esac`,
      elementIds: data.elementIds,
    })),
  ];
}

/** In newer versions of drbd-utils, only this target starts an enabled `drbd@.target`, and not every package enables it (drbd-configured.target(7)). */
const PARENT = 'drbd-configured.target';
const HAS_PARENT = `systemctl cat ${PARENT} >/dev/null 2>&1`;

/** Steps for nodes that have a replica but no promoter, because drbd-reactor brings up only resources that it can promote (drbd@.target(7)). */
function votingSteps(plan: ClusterPlan): readonly RunbookStep[] {
  const lists = startLists(plan.units);
  return plan.units.flatMap(({ resources: [data], serverIds }): RunbookStep[] => {
    const promoters = lists.find((list) => list.data.id === data.id)?.serverIds ?? [];
    const hostIds = serverIds.filter((id) => !promoters.includes(id));
    if (!data.storageQuorum || hostIds.length === 0) return [];
    const name = drbdNameOf(data);
    const target = `"$(systemd-escape --template=drbd@.target ${name})"`;
    return [
      {
        phase: 'cluster',
        stage: 'drbd-tiebreaker',
        title: `Start ${name} at boot on tiebreaker nodes`,
        hostIds,
        done: `${isEnabledCheck(target)} &&
{ ! ${HAS_PARENT} || systemctl is-enabled --quiet ${PARENT}; }`,
        run: `systemctl enable --now ${target}
! ${HAS_PARENT} || systemctl enable ${PARENT}`,
        elementIds: data.elementIds,
      },
    ];
  });
}
