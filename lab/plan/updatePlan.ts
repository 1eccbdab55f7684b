import type { ElementId } from '../../src/core/model/element.ts';
import { candidateServersOf, Service, workloadOf } from '../../src/kinds/common/index.ts';
import { LabError } from '../support/system.ts';
import type { LabPlan } from './planLab.ts';

/** The host that `--update` updates, and what it can run. */
export interface UpdatePlan {
  readonly serverId: ElementId;
  readonly services: readonly Service[];
  readonly packages: readonly string[];
}

/** The service whose server is killed. The mail test proves nothing unless IMAP has to fail over. */
export function mainService({ analysis: { index } }: LabPlan): Service | undefined {
  const services = index.all(Service).filter(({ standbyIds }) => standbyIds.length > 0);
  return services.find(({ role }) => role === 'imap') ?? services[0];
}

/** Plans the update of the standby server that takes over after the kill. */
export function planUpdate(plan: LabPlan): UpdatePlan {
  const { index, design } = plan.analysis;
  const serverId = mainService(plan)?.standbyIds[0];
  if (serverId === undefined) throw new LabError('--update requires a service with a standby server.');
  const services = index.all(Service).filter((service) => candidateServersOf(service).includes(serverId));
  const packages = services.flatMap((service) => workloadOf(service, design.targetOs).packages);
  return { serverId, services, packages: [...new Set(packages)].sort() };
}
