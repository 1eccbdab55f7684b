import { once } from '#core/lazy.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { Assumptions } from '#core/model/assumptions.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { NO_DATA, type SiteLoss } from '#core/resilience/report.ts';
import { isOutage } from '#core/resilience/serviceStatus.ts';
import { fail, succeed } from '#core/result.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { eventOfComponent } from '#core/simulation/isolations.ts';
import { belongsToEnd, isDependent, isWholeEnd, stackOf, withRequired } from '#kinds/common/index.ts';
import type { Estimate, Subject } from '#kinds/contract/kindResilience.ts';
import { kinds } from '#kinds/index.ts';
import type { Analysis, GroupAnalysis } from '../analysis.ts';
import { standbyStates, type StandbyState } from '../standbyStates.ts';
import { compositeLoss, storageLoss, subjectLoss, UNFENCED, worstOf } from './dataLoss.ts';
import { createRecoveryTimer } from './recoveryTime.ts';
import { dependencyStatusIn, statusOf } from './serviceStatus.ts';
import { reportSubjectsOf, type ReportSubject } from './subjects.ts';

/** How a subject comes back from one failure, by itself or through an operator. */
export interface Comeback extends Pick<SiteLoss, 'outcome' | 'standbyIds'> {
  readonly rto: Estimate;
  readonly rpo: Estimate;
}

/** One failure, and the takeovers by which an operator answers it. */
interface Incident {
  readonly lostId: ElementId;
  readonly healthy: Analysis;
  readonly taken: Analysis;
  readonly standbys: readonly StandbyState[];
}

/** Simulates the failure of a component, and the takeovers that it needs. The result tells how each subject fares. */
export function recoverFrom(
  healthy: Analysis,
  componentId: string,
  assumptions: Assumptions,
): (subject: ReportSubject) => Comeback {
  const event = eventOfComponent(componentId);
  const failed = healthy.replay([event]);
  const incident = once(() => takeOver({ lostId: event.elementId, healthy, taken: failed, standbys: [] }));
  return (subject) => {
    const [before, after] = [healthy.groupOf(subject.element.id), failed.groupOf(subject.element.id)];
    if (isOutage(statusOf(subject, after))) return manualComeback(subject, incident());
    const { seconds, isFailover, isUnfenced } = createRecoveryTimer(before, after, assumptions)(subject);
    if (isUnfenced) return { outcome: 'failover', standbyIds: [], rto: fail(UNFENCED), rpo: fail(UNFENCED) };
    const rpo = lossOf(subject, { lostId: event.elementId, healthy, taken: failed, standbys: [] });
    return { outcome: isFailover ? 'failover' : 'continues', standbyIds: [], rto: succeed(seconds), rpo };
  };
}

/** A standby that depends on another one can take over only after it. */
function takeOver(incident: Incident): Incident {
  const { taken } = incident;
  const standbys = standbyStates(kinds, taken);
  const events = standbys
    .filter(({ phase }) => phase === 'needed')
    .map(({ element }) => ({ type: 'take-over' as const, elementId: element.id }));
  if (events.length === 0) return { ...incident, standbys };
  return takeOver({ ...incident, taken: taken.replay([...taken.events, ...events]) });
}

function manualComeback(subject: ReportSubject, incident: Incident): Comeback {
  const { element } = subject;
  const group = incident.taken.groupOf(element.id);
  const needed: readonly ElementBase[] = isDependent(element) ? [...withRequired(element, group.index)] : [element];
  const stack = 'required' in subject ? subject.required.flatMap((one) => one.stack) : subject.stack;
  const standbys = incident.standbys.filter(
    (one) =>
      holds(one, stack, group) || needed.some((part) => belongsToEnd(part, one.production, incident.taken.index)),
  );
  const used = standbys.filter(({ phase }) => phase === 'taken over');
  const standbyIds = used.map((one) => one.element.id);
  const rpo = lossOf(subject, incident);
  const lacking = uncoveredData(subject, incident);
  if (used.length > 0 && lacking === undefined && !isOutage(statusOf(subject, group))) {
    const rto = worstOf(used.map((one) => stated(one, 'takeover time', 60, one.element.takeoverMinutes)));
    return { outcome: 'takeover', standbyIds, rto, rpo };
  }
  const lost = standbys.find(({ phase }) => phase === 'lost');
  const blocker = lacking ?? lost?.sentence ?? (used.length > 0 ? lackingDependency(subject, incident) : undefined);
  if (used.length > 0 && blocker === undefined) {
    const rto = fail('The takeover does not start it, so the time depends on what is set up by hand.');
    return { outcome: 'rebuild', standbyIds, rto, rpo };
  }
  const step = group.simulation.steps.findLast(({ mood, why }) => mood === 'bad' && why !== '');
  const cause = blocker ?? step?.why ?? 'Nothing takes over.';
  const rto = fail(
    `${cause} It is down until ${formatName(incident.taken.index, incident.lostId)} is back or an operator repairs it.`,
  );
  // The lag of a standby that cannot serve it promises nothing.
  const own = lossOf(subject, { ...incident, standbys: [] });
  const needsStandby = !own.ok && own.error !== NO_DATA && standbys.length > 0;
  return {
    outcome: 'stops',
    standbyIds: [],
    rto,
    rpo: needsStandby ? fail('Without a takeover, its data loss is not known.') : own,
  };
}

/** True if the production end of a standby contains some of this storage. */
function holds({ production }: StandbyState, stack: readonly ElementBase[], { index }: GroupAnalysis): boolean {
  return stack.some(({ id }) => ancestorsOf(index, id).includes(production));
}

/** The standby that has taken over storage: with the storage itself, or with everything that uses it. */
function standbyFor(
  { element }: Subject,
  storageId: ElementId | undefined,
  { taken, standbys }: Incident,
): StandbyState | undefined {
  const group = taken.groupOf(element.id);
  const stack = stackOf([storageId ?? []].flat(), group.paths);
  return standbys.find(
    (one) =>
      one.phase === 'taken over' &&
      (holds(one, stack, group) ||
        one.production === element ||
        (isWholeEnd(one.production, taken.index) && belongsToEnd(element, one.production, taken.index))),
  );
}

function lossOf(subject: ReportSubject, incident: Incident): Estimate {
  const group = incident.healthy.groupOf(subject.element.id);
  if ('required' in subject) return compositeLoss(subject, group, (one) => lossOf(one, incident));
  const lagOf = (storageId?: ElementId): Estimate | undefined => {
    const standby = standbyFor(subject, storageId, incident);
    if (standby?.isBehind?.(group)) return fail(`${standby.standby.name} receives no writes, so its lag has no limit.`);
    const risk = standby && group.simulation.effects['risks-data'].get(standby.element.id);
    return risk === undefined
      ? standby && stated(standby, 'replication lag', 1, standby.element.lagSeconds)
      : fail(risk);
  };
  const lag = subject.storageIds.length === 0 ? lagOf() : undefined;
  if (lag?.ok) return lag;
  return subjectLoss(subject, group, (id) => lagOf(id) ?? storageLoss(id, incident.lostId, group));
}

/** Why a standby that has some of a service's storage cannot run it: other storage has no copy, and is down. */
function uncoveredData(subject: ReportSubject, incident: Incident): string | undefined {
  const { taken } = incident;
  const group = taken.groupOf(subject.element.id);
  for (const one of 'required' in subject ? subject.required : [subject]) {
    const left = one.storageIds.filter((id) => !standbyFor(one, id, incident));
    const down = left.find((id) => group.paths.reaches(id).every((at) => group.offerOf(id, at).access === 'none'));
    if (down !== undefined && left.length < one.storageIds.length)
      return `${one.element.name} also needs ${formatName(taken.index, down)}, which has no standby.`;
  }
  return undefined;
}

/** Names a dependency that is down, and whose data no standby has. */
function lackingDependency({ element }: ReportSubject, { taken, standbys }: Incident): string | undefined {
  if (!isDependent(element)) return undefined;
  const group = taken.groupOf(element.id);
  const { own } = dependencyStatusIn(group);
  const lacking = reportSubjectsOf(group.paths).find(
    (one) =>
      one.element !== element &&
      isDependent(one.element) &&
      withRequired(element, group.index).has(one.element) &&
      isOutage(own.get(one.element.id) ?? 'available') &&
      isOutage(statusOf(one, group)) &&
      !standbys.some((standby) => holds(standby, one.stack, group)),
  );
  return lacking && `It cannot work without ${lacking.element.name}.`;
}

function stated({ standby }: StandbyState, what: string, unit: number, value: number | undefined): Estimate {
  return value === undefined ? fail(`The ${what} of ${standby.name} is not specified.`) : succeed(value * unit);
}
