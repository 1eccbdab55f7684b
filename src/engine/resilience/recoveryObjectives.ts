import type { ElementId } from '#core/model/element.ts';
import type { Component, ServiceResilience } from '#core/resilience/report.ts';
import { formatName } from '#core/rules/formatNames.ts';
import type { ServiceSubject } from '#kinds/common/index.ts';
import type { Estimate } from '#kinds/contract/kindResilience.ts';
import type { GroupAnalysis } from '../groupAnalysis.ts';
import { compositeLoss, storageLoss, subjectLoss, UNFENCED } from './dataLoss.ts';
import type { Outcome } from './outcomes.ts';
import { hostOf, type CompositeSubject, type ReportSubject, type StorageSubject } from './subjects.ts';

type Typical = Pick<ServiceResilience, 'activeServerId' | 'rtoSeconds' | 'rtoPhases' | 'rpoSeconds' | 'reasons'>;
type Objectives = Typical &
  Pick<ServiceResilience, 'worstRtoSeconds' | 'worstRtoCauseId' | 'worstRtoPhases' | 'missedFailovers'>;

const NO_WORST = { worstRtoSeconds: null, worstRtoCauseId: null, worstRtoPhases: [], missedFailovers: [] } as const;
const NO_BOUNDS = { rtoSeconds: null, rtoPhases: [], rpoSeconds: null, ...NO_WORST } as const;

/**
 * The RTO and RPO for the typical failure, and the RTO for the worst single failure that the subject survives. A split brain is resolved by hand
 * and loses the writes of one side, so a subject that one failure can split has none of them.
 */
export function recoveryObjectives(
  subject: ReportSubject,
  group: GroupAnalysis,
  outcomes: readonly Outcome[],
  components: ReadonlyMap<string, Component>,
): Objectives {
  const typical =
    'required' in subject ? compositeObjectives(subject, group, outcomes) : ownObjectives(subject, group, outcomes);
  const rated = outcomes.filter(({ elementId }) => components.get(elementId)?.unavailability !== 0);
  const split = components.get(rated.find(({ status }) => status === 'split-brain')?.elementId ?? '');
  if (split || outcomes.some(({ isUnfenced }) => isUnfenced)) {
    const why = split ? `One failure causes a split brain: ${split.name}.` : UNFENCED;
    return { ...typical, ...NO_BOUNDS, reasons: { rtoSeconds: why, rpoSeconds: why, ...typical.reasons } };
  }
  const first = outcomes.find(({ elementId }) => elementId === typical.activeServerId);
  if (!first?.recovery) return { ...typical, ...NO_WORST };
  // Otherwise a design would get a better figure by giving up its slowest failover.
  const missedFor = (ids: 'lostIds' | 'hitIds'): readonly Outcome[] =>
    rated.filter(
      (one) => !one.recovery && one[ids].includes(typical.activeServerId) && one[ids].length < subject.serverIds.length,
    );
  const [blocked] = missedFor('lostIds');
  if (blocked) {
    const worstRtoSeconds = `It does not recover automatically from the loss of ${components.get(blocked.elementId)?.name}, although one of its servers is left.`;
    return { ...typical, ...NO_WORST, reasons: { ...typical.reasons, worstRtoSeconds } };
  }
  const secondsOf = ({ recovery }: Outcome): number => recovery?.seconds ?? 0;
  const worst = rated.reduce((a, b) => (secondsOf(b) > secondsOf(a) ? b : a), first);
  return {
    ...typical,
    worstRtoSeconds: secondsOf(worst),
    worstRtoCauseId: worst.elementId,
    worstRtoPhases: worst.recovery?.phases ?? [],
    // The services behind the users or a tier answer for their own servers.
    missedFailovers: 'required' in subject ? [] : missedFor('hitIds').map(({ elementId }) => elementId),
  };
}

/** The objectives of a subject that is down without a failure. */
export function withoutBounds(objectives: Objectives, why: string): Objectives {
  return { ...objectives, ...NO_BOUNDS, reasons: { unavailability: why, rtoSeconds: why, rpoSeconds: why } };
}

/** RTO for the worst loss of a server that the users or a tier rely on, and the worst RPO of the services. */
function compositeObjectives(subject: CompositeSubject, group: GroupAnalysis, outcomes: readonly Outcome[]): Typical {
  const { index } = group;
  const secondsOf = ({ recovery }: Outcome): number => recovery?.seconds ?? Number.MAX_VALUE;
  const [worst] = outcomes
    .filter(({ elementId }) => subject.serverIds.includes(elementId))
    .sort((a, b) => secondsOf(b) - secondsOf(a));
  const loss = compositeLoss(subject, group, (one) => typicalLoss(one, group));
  const whyDown = worst
    ? `It does not recover automatically from the loss of ${formatName(index, worst.elementId)}.`
    : 'It depends on no server of the design.';
  return {
    activeServerId: worst?.elementId ?? subject.element.id,
    rtoSeconds: worst?.recovery?.seconds ?? null,
    rtoPhases: worst?.recovery?.phases ?? [],
    rpoSeconds: loss.ok ? loss.value : null,
    reasons: {
      ...(!worst?.recovery && { rtoSeconds: whyDown }),
      ...(!loss.ok && { rpoSeconds: loss.error }),
    },
  };
}

/** RTO and RPO for the loss of the server that runs the subject. */
function ownObjectives(
  subject: ServiceSubject | StorageSubject,
  group: GroupAnalysis,
  outcomes: readonly Outcome[],
): Typical {
  const serverId = activeServerOf(subject, group);
  const typical = outcomes.find(({ elementId }) => elementId === serverId);
  const recovery = typical?.recovery;
  const server = formatName(group.index, serverId);
  const loss = typicalLoss(subject, group);
  return {
    activeServerId: serverId,
    rtoSeconds: recovery?.seconds ?? null,
    rtoPhases: recovery?.phases ?? [],
    rpoSeconds: loss.ok ? loss.value : null,
    reasons: {
      ...(!recovery && {
        rtoSeconds: typical
          ? `It does not recover automatically from the loss of ${server}.`
          : 'The imported files do not show what serves it.',
      }),
      ...(!loss.ok && { rpoSeconds: loss.error }),
    },
  };
}

function activeServerOf(subject: ServiceSubject | StorageSubject, group: GroupAnalysis): ElementId {
  return hostOf(subject, group) ?? subject.serverIds[0] ?? subject.element.id;
}

function typicalLoss(subject: ServiceSubject | StorageSubject, group: GroupAnalysis): Estimate {
  return subjectLoss(subject, group, (id) => storageLoss(id, activeServerOf(subject, group), group));
}
