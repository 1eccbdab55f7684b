import type { ElementId } from '../../src/core/model/element.ts';
import { LEAVE_COMMANDS } from '../../src/kinds/cluster/generate/runbook/rollingUpdate.ts';
import { dataReleases } from '../../src/kinds/common/generate/runbook/serviceData/releaseData.ts';
import { candidateServersOf, Service, workloadOf } from '../../src/kinds/common/index.ts';
import { STOP_COMMANDS } from '../../src/kinds/gluster/generate/runbook/rollingUpdate.ts';
import { Peer } from '../../src/kinds/gluster/index.ts';
import { LabError } from '../support/system.ts';
import type { GuestPlan, LabPlan } from './planLab.ts';

/** The update of one host. */
export interface UpdatePlan {
  readonly serverId: ElementId;
  /** The services that it can run. */
  readonly services: readonly Service[];
  readonly packages: readonly string[];
  /** The commands of 91-rolling-update.md that take it out of service. */
  readonly leave: readonly string[];
  /** Where nothing may be mounted during the update. */
  readonly unmounted: readonly string[];
}

/** The service whose server is killed. The mail test proves nothing unless IMAP has to fail over. */
export function mainService({ analysis: { index } }: LabPlan): Service | undefined {
  const services = index.all(Service).filter(({ standbyIds }) => standbyIds.length > 0);
  return services.find(({ role }) => role === 'imap') ?? services[0];
}

/** The updates in the order of the procedure: GlusterFS servers, then standby servers, and the active server last. */
export function planUpdates(plan: LabPlan): readonly UpdatePlan[] {
  const activeId = mainService(plan)?.serverId;
  if (activeId === undefined) throw new LabError('--update requires a service with a standby server.');
  const rankOf = ({ serverId, services }: UpdatePlan): number => (serverId === activeId ? 2 : services.length && 1);
  return plan.guests
    .map((guest) => planUpdate(plan, guest))
    .filter(({ packages }) => packages.length > 0)
    .sort((a, b) => rankOf(a) - rankOf(b));
}

function planUpdate({ analysis, switchover }: LabPlan, { id: serverId, isClusterNode }: GuestPlan): UpdatePlan {
  const { index, design, view } = analysis;
  const services = index.all(Service).filter((service) => candidateServersOf(service).includes(serverId));
  const isPeer = index.by(Peer, 'serverId', serverId).length > 0;
  const packages = services.flatMap((service) => workloadOf(service, design.targetOs).packages);
  const release = dataReleases(view).get(serverId);
  return {
    serverId,
    services,
    packages: [...new Set([...packages, ...(isPeer ? ['glusterfs-server'] : [])])].sort(),
    leave: [
      ...(isClusterNode ? LEAVE_COMMANDS : []),
      ...(switchover ? ['drbdadm down all'] : []),
      ...(release?.commands ?? []),
      ...(isPeer ? STOP_COMMANDS : []),
    ],
    unmounted: release?.directories ?? [],
  };
}
