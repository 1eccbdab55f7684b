import { textOf } from '#bundle/files/configFragment.ts';
import { ConfigProblem } from '#bundle/files/configProblem.ts';
import { xmlLines } from '#bundle/files/xmlLines.ts';
import type { ChangeStep, ExpectedConfig } from '#bundle/plan/changeStep.ts';
import { reachedTest } from '#bundle/plan/expectedName.ts';
import { facts, factsOn, type HostFact } from '#bundle/runbook/hostFact.ts';
import type { ElementId } from '#core/model/element.ts';
import { placeholderFields } from '#core/model/unknownFields.ts';
import { kindOf } from '#formats/pacemaker/agents.ts';
import { type Cib, type CibPrimitive } from '#formats/pacemaker/cib.ts';
import { printCib } from '#formats/pacemaker/printCib.ts';
import { primitivesOf } from '#formats/pacemaker/relations.ts';
import { PACEMAKER_CONFIGURATION } from '#import/config/pacemakerFormats.ts';
import { Mount } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { toOptions } from '../../model/cibStatements.ts';
import { importedCibOf } from '../../model/importedCib.ts';
import { requireCurrent } from '../config/clusterCib.ts';
import { findSplitGroup } from '../config/findLostEdit.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { interimCib, withStopped } from './interimCib.ts';
import { monitorStep, newMonitors } from './monitorStep.ts';
import { placeResources, type Placement } from './predictActions.ts';
import { pushStep, type Pushed } from './pushStep.ts';
import { requireMovedPaths, requireNoLoop } from './requireSoundCib.ts';
import { isSameStatement, rebaseCib } from './rebaseCib.ts';
import { cibOf, simulatedPlacement } from './runningState.ts';

/** One cluster in the current design as it was given, and on both sides of the change. */
export interface ClusterChange {
  readonly current: ClusterPlan;
  readonly before: ClusterPlan;
  readonly after: ClusterPlan;
  /** The nodes that it has on both sides. */
  readonly hostIds: readonly ElementId[];
}

/** What Pacemaker, its shells and the runbook record in the CIB by themselves. */
const RECORDED =
  '^property (dc-version|cluster-infrastructure|cluster-name|have-watchdog|last-lrm-refresh) |^node [^ ]* attribute (data-of-|fencing-proven)';

/** What a design writes although it is Pacemaker's default. */
const DEFAULTS =
  '^property (stonith-enabled = true|no-quorum-policy = stop)$|^resource defaults meta resource-stickiness = 0$';

/** What a design derives from other values, and an imported cluster need not have. */
const DERIVED = '|^property stonith-(watchdog-)?timeout |^resource defaults meta priority = 1$';

/**
 * The change to the CIB, as one difference. If other steps need resources to be stopped, an earlier one stops them under their old
 * constraints. A later one starts them, and deletes the removed resources that the change has stopped.
 */
export function cibSteps(
  change: ClusterChange,
  context: ChangeContext,
): {
  readonly steps: readonly ChangeStep[];
  readonly expected: readonly ExpectedConfig[];
  readonly caveats: readonly string[];
} {
  const { hostIds, current } = change;
  // A stand-in for a fence address is not an edit of the device.
  const live = cibOf(
    { ...current, fences: current.fences.filter(({ device }) => !placeholderFields(device).includes('ip')) },
    context.current,
  );
  const target = rebaseCib(
    live,
    comparableCib(change.before, context.before),
    comparableCib(change.after, context.after),
  );
  const imported = importedCibOf(change.after.cluster);
  if (imported) requireCurrent(target, imported, change.after);
  requireMovedPaths(live, target);
  requireNoLoop(live, target);
  const split = findSplitGroup(target, change.after);
  if (split !== undefined && !findSplitGroup(live, change.before))
    throw new ConfigProblem(split, current.cluster.id, 'manager');
  const isHeld = ({ elementIds = [] }: CibPrimitive): boolean => context.stoppedIds.has(elementIds[0] ?? '');
  const running = placeResources(live, simulatedPlacement(current, context.current));
  const paused = withStopped(live, isHeld);
  const between = interimCib(paused, target, isHeld, placeResources(paused, running));
  const text = (cib: Cib): string => textOf(xmlLines(printCib(cib)));
  const expected: ExpectedConfig = {
    title: `Pacemaker configuration of ${current.cluster.name}`,
    hostIds: hostIds.slice(0, 1),
    read: 'cibadmin --query --scope configuration',
    toFacts: 'cib_facts',
    before: text(live),
    after: text(target),
    ...(between && { between: text(between) }),
    ignored: RECORDED,
    optional: DEFAULTS + (importedCibOf(current.cluster) ? DERIVED : ''),
  };
  const { name } = current.cluster;
  const heldIn = (cib: Cib): readonly HostFact[] =>
    primitivesOf(cib).flatMap((one) => (isHeld(one) ? facts.stopped(one.elementIds?.[0] ?? '') : []));
  const hasChanges = expected.before !== expected.after;
  const [atTarget, atInterim] = [reachedTest(expected), reachedTest(expected, 'between')];
  const either = hasChanges ? `{ ${atTarget} >/dev/null || ${atInterim}; }` : atInterim;
  const push = { plan: current, context, hostIds: expected.hostIds, final: placeResources(target, running) };
  const stop = pushStep(push, live, paused, running);
  const main = pushStep(
    { ...push, reached: between ? either : atTarget },
    paused,
    between ?? target,
    stop?.placement ?? running,
  );
  const finish =
    between && pushStep({ ...push, reached: atTarget }, between, target, (main ?? stop)?.placement ?? running);
  const [isPaused, isChanged] = [{ name: `paused ${name}` }, { name: `changed ${name}` }];
  const ownerIds = changedOwners(live, target);
  // Pacemaker would take a mount of /etc/fstab for its own new resource at the same path.
  const takenOver = ownerIds.flatMap((id) => context.after.index.find(Mount, id)?.path ?? []);
  const steps: readonly ChangeStep[] = [
    ...newMonitors(live, target).map((monitor) => monitorStep(monitor, hostIds)),
    ...withDetails(stop, {
      ...PAUSE,
      title: `Stop resources of ${name} for the next steps`,
      explanation: 'They stay stopped until a later step completes the change. The steps until then add to the outage.',
      ...(hasChanges && { done: either }),
      provides: [isPaused, ...heldIn(live)],
      removes: servedBy(live, stop?.step.restarts ?? []).map(facts.former),
      elementIds: [],
    }),
    ...withDetails(main, {
      needs: [isPaused, facts.byHand, ...factsOn(hostIds, ...takenOver.map(facts.unmounted))],
      provides: [
        isChanged,
        ...ownerIds.map(facts.element),
        ...heldIn(target).filter((fact) => !heldIn(live).some((one) => one.name === fact.name)),
      ],
      removes: [
        ...ownerIds.map(facts.former),
        ...ownerIds.filter((id) => !context.after.index.get(id)).map(facts.element),
      ],
    }),
    ...withDetails(finish, {
      ...FINISH,
      title: `Complete the change to the cluster ${name}`,
      needs: [isPaused, isChanged],
      provides: servedBy(target, finish?.startedIds ?? []).map(facts.element),
      removes: heldIn(target),
    }),
  ];
  const { sources = [], keepsStatements } = context.current.index.design.imported ?? {};
  const isKnown =
    !current.cluster.imported ||
    (keepsStatements && PACEMAKER_CONFIGURATION.some((format) => sources.includes(format)));
  if (!isKnown && steps.length > 0) {
    const message = `The plan changes the Pacemaker configuration of ${current.cluster.name}, which the imported design does not have. Import the files again, together with the output of cibadmin -Q.`;
    throw new ConfigProblem(message, current.cluster.id, 'manager');
  }
  return { steps, expected: isKnown ? [expected] : [], caveats: stayingCaveats(change.after, push.final, context) };
}

/** Stickiness can keep a resource from moving to the node that the target prefers. */
function stayingCaveats(
  { units, ids, members }: ClusterPlan,
  final: Placement,
  { before }: ChangeContext,
): readonly string[] {
  return units.flatMap(({ resources }) => {
    const moved = resources.find(({ elementIds, serverIds, form }) => {
      const old = before.managed.find((one) => one.elementIds[0] === elementIds[0]);
      return !/^(?:clone|promotable)$/.test(form.type) && old && serverIds.indexOf(old.serverIds[0] ?? '') > 0;
    });
    const at = members.findIndex(({ member }) => member.serverId === moved?.serverIds[0]);
    const [id, host] = [moved && ids.primitiveOf(moved.id), members[at]?.host];
    if (!id || !host || final.get(id)?.started.includes(at)) return [];
    return `The target prefers ${host} for ${id}, but the plan does not move it there. To move it, which interrupts it, run crm_resource --move --resource ${id} --node ${host}, then crm_resource --wait and crm_resource --clear --resource ${id}.`;
  });
}

const PAUSE = { phase: 'cluster', stage: 'data-check', rank: -2 } as const;
const FINISH = { phase: 'clients', stage: 'release-services' } as const;

function withDetails(pushed: Pushed | undefined, details: Partial<ChangeStep>): readonly ChangeStep[] {
  return pushed ? [{ ...pushed.step, ...details }] : [];
}

/** The exports and addresses among some resources. Their clients unmount before they stop, and mount after they start. */
function servedBy(cib: Cib, ids: readonly string[]): readonly ElementId[] {
  return primitivesOf(cib).flatMap((one) =>
    ids.includes(one.id) && /^(?:export|address)$/.test(kindOf(one)) ? (one.elementIds?.[0] ?? []) : [],
  );
}

/** The elements whose resources are added, removed or changed. */
function changedOwners(live: Cib, target: Cib): readonly ElementId[] {
  const differing = (cib: Cib, other: Cib): readonly CibPrimitive[] =>
    primitivesOf(cib).filter(
      (one) =>
        !isSameStatement(
          one,
          other.resources.find(({ id }) => id === one.id),
        ),
    );
  const changed = [...differing(live, target), ...differing(target, live)];
  return [...new Set(changed.flatMap(({ elementIds = [] }) => elementIds.slice(0, 1)))];
}

/**
 * A CIB in which fence devices have their generated agent and parameters. An edit then changes only the parameters of the edited
 * fields, and an imported device keeps its agent and its password.
 */
function comparableCib(plan: ClusterPlan, context: ViewContext): Cib {
  const cib = cibOf(plan, context);
  const resources = cib.resources.map((one) => {
    const fence = plan.fences.find(({ device }) => one.form === 'primitive' && one.elementIds?.[0] === device.id);
    const agent = { standard: 'stonith', type: fence?.agent ?? '' };
    return fence ? { ...one, agent, parameters: toOptions(fence.parameters) } : one;
  });
  return { ...cib, resources };
}
