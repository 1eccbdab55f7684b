import { deploy } from './index.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { RunbookStep, DeploymentPart } from '#bundle/runbook/deployment.ts';
import { Mount } from '#kinds/common/model/elements/index.ts';
import { putElements } from '#core/edits/edit.ts';
import { indexDesign } from '#core/model/designIndex.ts';
import { configuredServices } from '../../model/services/configuredServices.ts';

/** The packages, secrets and steps that a server would get as one more standby of some mounts and services. */
export function deployStandby(hostId: ElementId, ids: ReadonlySet<ElementId>, context: ViewContext): DeploymentPart {
  const { index } = context;
  const moved = [...index.all(Mount), ...configuredServices(index)].filter(({ id }) => ids.has(id));
  const design = putElements(
    index.design,
    moved.map((one) => ({ ...one, standbyIds: [...one.standbyIds, hostId] })),
  );
  const { packages = [], steps = [], secrets = [] } = deploy({ ...context, index: indexDesign(design, index.catalog) });
  const onHost = <T extends { readonly hostIds: readonly ElementId[] }>(all: readonly T[]): T[] =>
    all.flatMap((one) => (one.hostIds.includes(hostId) ? { ...one, hostIds: [hostId] } : []));
  const isForMoved = ({ elementIds }: RunbookStep): boolean => elementIds.some((id) => ids.has(id));
  // The virtual IP addresses stay in the cluster.
  const probesAddress = ({ phase, stage }: RunbookStep): boolean => phase === 'verify' && stage === 'service-addresses';
  return {
    packages: onHost(packages),
    secrets: onHost(secrets),
    steps: onHost(steps).filter((step) => isForMoved(step) && !probesAddress(step)),
  };
}
