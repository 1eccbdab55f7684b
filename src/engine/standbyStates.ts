import type { StandbyPair } from '#kinds/contract/standbyPair.ts';
import type { Kind } from '#kinds/contract/kind.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { Analysis } from './analysis.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import {
  dependenciesOf,
  isAvailable,
  worksByItself,
  belongsToEnd,
  Mount,
  Service,
  machinesOf,
  takeoverLabels,
} from '#kinds/common/index.ts';
import type { ElementBase } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isA } from '#core/model/element.ts';

/** A standby in a simulated state. */
export interface StandbyState extends StandbyPair {
  /** `needed` if production has an outage, and the standby could take over. */
  readonly phase: 'ready' | 'needed' | 'lost' | 'taken over';
  readonly sentence: string;
}

export function listStandbys(kinds: readonly Kind[], index: DesignIndex): readonly StandbyPair[] {
  return kinds.flatMap((kind) => kind.standbys?.(index) ?? []);
}

export function standbyStates(kinds: readonly Kind[], analysis: Analysis): readonly StandbyState[] {
  return listStandbys(kinds, analysis.index).map((pair) => {
    const { element, production, standby, isConfigured } = pair;
    const defect = analysis.simulation.effects['prevents-start'].get(element.id);
    const phase =
      defect !== undefined || hasOutage(standby, analysis, isAvailable)
        ? 'lost'
        : analysis.simulation.failed.has(element.id)
          ? 'taken over'
          : hasOutage(production, analysis, worksByItself)
            ? 'needed'
            : 'ready';
    const labels = [...takeoverLabels(element), ...(isConfigured ? [] : ['assumed, not configured'])];
    const remark = labels.length > 0 ? ` (${labels.join(', ')})` : '';
    const sentence = {
      ready: `${standby.name} is the standby of ${production.name}${remark}.`,
      needed: `${production.name} has an outage. An operator can let ${standby.name} take over${remark}.`,
      lost:
        defect ??
        `${standby.name}, the standby of ${production.name}, ${phase === 'lost' ? describeOutage(standby, analysis) : ''}.`,
      'taken over': `${standby.name} has taken over from ${production.name}, and production stays off. Writes that had not reached it are lost${remark}.`,
    }[phase];
    return { ...pair, phase, sentence };
  });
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
