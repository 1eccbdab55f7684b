import type { RunbookStep } from '../../../../bundle/runbook/deployment.ts';
import type { DesignIndex } from '../../../../core/model/designIndex.ts';
import { supportStatusOf } from '../../../common/index.ts';
import { Resource } from '../../model/elements.ts';

/** Adds to the preflight check of the kernel module where the administrator gets that module. */
export function withModuleSource(step: RunbookStep, index: DesignIndex): RunbookStep {
  const resource = index.find(Resource, step.elementIds[0] ?? '');
  if (step.phase !== 'preflight' || !resource) return step;
  const { generation } = resource;
  const status = supportStatusOf(`drbd-${generation}`, index.design.targetOs);
  const requires =
    status?.have === 'elsewhere'
      ? `Add the package repository for DRBD ${generation}, which is available ${status.where}.`
      : `Use a kernel for which the DRBD ${generation} module is available.`;
  return { ...step, requires };
}
