import { textOf } from '#bundle/files/configFragment.ts';
import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { ElementId } from '#core/model/element.ts';
import { Service } from '#kinds/common/index.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { isReactor } from '../../model/managers.ts';
import { startLists, type StartList } from '../../model/startLists.ts';
import { clusterPlans } from '../config/clusterPlans.ts';
import { drbdNameOf, promoterPath } from '../config/promoterToml.ts';

/** A manual step for each changed start list, because an edit of its file neither starts nor stops a service. */
export function reactorSteps(context: ChangeContext): readonly ChangeStep[] {
  return clusterPlans(context.after)
    .flatMap(({ plan }) => (isReactor(plan.cluster) ? startLists(plan.units) : []))
    .flatMap((list) => applySteps(list, context));
}

function applySteps({ data, units, serverIds }: StartList, { before, after }: ChangeContext): readonly ChangeStep[] {
  const [name, path] = [drbdNameOf(data), promoterPath(data)];
  const textOn = (hostId: ElementId, { files, hostNames }: ChangeSide): string =>
    textOf(files.get(`hosts/${hostNames.get(hostId)}/${path}`)?.lines ?? []);
  const hostIds = serverIds.filter((id) => textOn(id, before) !== textOn(id, after));
  if (hostIds.length === 0) return [];
  const added = [
    ...new Set(
      units
        .flatMap(({ resources }) => resources)
        .flatMap(({ elementIds, isAuxiliary }) => (isAuxiliary ? [] : elementIds)),
    ),
  ]
    .flatMap((id) => (before.index.get(id) ? [] : (after.index.find(Service, id) ?? [])))
    .map((service) => service.name);
  // --with-targets also stops the services, which any node may then start (drbd-reactorctl(1), restart).
  const explanation = [
    ...(added.length > 0 ? [`These services do not run until this step: ${added.join(', ')}.`] : []),
    'Run systemctl daemon-reload and systemctl reload drbd-reactor on each of these hosts.',
    `If the start list has changed, then run drbd-reactorctl restart --with-targets ${name} on the active node.`,
    `That interrupts all services of ${name}, and they may start on another node.`,
  ].join(' ');
  const title = `Apply the drbd-reactor configuration of ${name} by hand`;
  const step = manualStep('first', { title, explanation, hostIds, elementIds: [], needs: [facts.file(`/${path}`)] });
  return [{ ...step, phase: 'clients', stage: 'start-services' }];
}
