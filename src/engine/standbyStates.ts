import type { StandbyPair } from '#kinds/contract/standbyPair.ts';
import type { Kind } from '#kinds/contract/kind.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { Analysis } from './analysis.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import {
  activeHosts,
  dependenciesOf,
  isAvailable,
  worksByItself,
  belongsToEnd,
  Mount,
  Service,
  machinesOf,
  riskOfTakeover,
  takeoverLabels,
} from '#kinds/common/index.ts';
import type { ElementBase } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isA } from '#core/model/element.ts';

/** A standby in a simulated state. */
export interface StandbyState extends StandbyPair {
  /** `needed` if production has an outage, and the standby could take over. */
  readonly phase: 'ready' | 'needed' | 'lost' | 'taken over';
  /** It stays true if the standby is lost afterwards. */
  readonly hasTakenOver: boolean;
  readonly sentence: string;
}

export function listStandbys(kinds: readonly Kind[], index: DesignIndex): readonly StandbyPair[] {
  return kinds.flatMap((kind) => kind.standbys?.(index) ?? []);
}

export function standbyStates(kinds: readonly Kind[], analysis: Analysis): readonly StandbyState[] {
  return listStandbys(kinds, analysis.index).map((pair) => {
    const { element, production, standby, isConfigured } = pair;
    const group = analysis.groupOf(element.id);
    const hasTakenOver = kinds.some((kind) => kind.stateOf?.(element, group)?.hasTakenOver);
    const obstacle = obstacleOf(pair, hasTakenOver, analysis);
    const phase =
      obstacle !== undefined ? 'lost' : hasTakenOver ? 'taken over' : needsStandby(pair, analysis) ? 'needed' : 'ready';
    const labels = [
      ...(pair.isBehind?.(group) || riskOfTakeover(element, production, analysis) !== undefined
        ? ['data loss unknown', ...takeoverLabels({ ...element, lagSeconds: undefined })]
        : takeoverLabels(element)),
      ...(isConfigured ? [] : ['assumed, not configured']),
    ];
    const remark = labels.length > 0 ? ` (${labels.join(', ')})` : '';
    const sentence = {
      ready: `${standby.name} is the standby of ${production.name}${remark}.`,
      needed: `${production.name} has an outage. An operator can let ${standby.name} take over${remark}.`,
      lost: `${obstacle}${hasTakenOver ? ' Production stays off after the takeover.' : ''}`,
      'taken over': `${standby.name} has taken over from ${production.name}, and production stays off. Writes that had not reached it are lost${remark}.`,
    }[phase];
    return { ...pair, phase, hasTakenOver, sentence };
  });
}

/** True if production has an outage of its own. One that comes from a dependency is no reason to take over. */
export function needsStandby({ production }: StandbyPair, analysis: Analysis): boolean {
  return hasOutage(production, analysis, worksByItself);
}

/** Why a standby cannot serve, as a sentence. */
export function obstacleOf(pair: StandbyPair, hasTakenOver: boolean, analysis: Analysis): string | undefined {
  const { element, production, standby, partIds, isConfigured } = pair;
  const { index, simulation, groupOf } = analysis;
  const defect = simulation.effects['prevents-start'].get(element.id);
  if (defect !== undefined) return defect;
  const say = (what: string): string => `${standby.name}, the standby of ${production.name}, ${what}.`;
  const takeover = { type: 'take-over', elementId: element.id } as const;
  if (!isConfigured) {
    // What stops production may also stop something that the standby needs.
    const isDue = !hasTakenOver && needsStandby(pair, analysis);
    const states = [analysis, ...(isDue ? [analysis.replay([...analysis.events, takeover])] : [])];
    const down = states.find((state) => hasOutage(standby, state, isAvailable));
    return down && say(down === analysis ? describeOutage(standby, down) : 'cannot work without it');
  }
  const lostId = partIds.find((id) => simulation.failed.has(id));
  if (lostId !== undefined) return say(lostId === standby.id ? 'is down' : `has lost ${formatName(index, lostId)}`);
  // The takeover is simulated, so that it is offered only if it works.
  const group = groupOf(element.id);
  const taken = hasTakenOver ? group : group.probe(takeover, analysis.events.length);
  const started = group.index
    .all(Service)
    .filter((one) => belongsToEnd(one, production, group.index) && activeHosts(one, taken).includes(standby.id));
  const serves = started.length === 0 || started.some((one) => worksByItself(one, taken));
  return serves ? undefined : say(`cannot serve the clients of ${formatNames(started)}`);
}

function describeOutage(end: ElementBase, analysis: Analysis): string {
  if (hasOutage(end, analysis, worksByItself)) return 'is down';
  const { index, groupOf } = analysis;
  const own = index.all(Service).filter((one) => belongsToEnd(one, end, index));
  const lacking = own
    .flatMap((one) => dependenciesOf(one, index))
    .filter((one) => !belongsToEnd(one, end, index) && !isAvailable(one, groupOf(one.id)));
  return lacking.length === 0 ? 'is down' : `cannot work without ${formatNames([...new Set(lacking)])}`;
}

function hasOutage(
  end: ElementBase,
  { index, simulation: { failed }, groupOf }: Analysis,
  works: typeof isAvailable,
): boolean {
  const machines = machinesOf(end, index);
  if (failed.has(end.id) || (machines.length > 0 && machines.every((id) => failed.has(id)))) return true;
  const users = [...index.all(Service), ...index.all(Mount)].filter((one) => belongsToEnd(one, end, index));
  // The mounts of one volume, and the services of one role, can stand in for each other.
  const alike = groupBy(users, (one) => (isA(Service, one) ? one.role : one.sourceId));
  return [...alike.values()].some((own) => !own.some((one) => works(one, groupOf(one.id))));
}

/** The sentence by which reports say that a standby is the user's to set up. */
export function describeAssumed({ production, standby }: StandbyPair): string {
  return `${standby.name} is assumed to be the standby of ${production.name}. Quorate configures neither its replication nor the takeover.`;
}
