import type { ComponentClass } from '#core/model/assumptions.ts';
import { isA } from '#core/model/element.ts';
import { NO_DATA, type Component } from '#core/resilience/report.ts';
import type { ServiceStatus } from '#core/resilience/serviceStatus.ts';
import { eventOfComponent } from '#core/simulation/isolations.ts';
import type { Analysis } from '#engine/analysis.ts';
import { NO_COPY, storageLoss } from '#engine/resilience/dataLoss.ts';
import type { ReportSubject } from '#engine/resilience/subjects.ts';
import { formatDuration } from '#formats/resilience/figures.ts';
import { failedWith, isStateless, Service, Tier } from '#kinds/common/index.ts';
import type { Estimate } from '#kinds/contract/kindResilience.ts';

/** What can be destroyed together with the disks in it. */
const HOLDS_DISKS: readonly (ComponentClass | null)[] = ['server', 'hypervisor', 'enclosure', 'rack', 'room', 'site'];
const SINCE_BACKUP = 'all since the last backup';

/** The data that a failure can cost the subjects that it interrupts. `statuses` are those of all subjects after it. */
export function describeLoss(
  { id, class: sort }: Component,
  hit: readonly ReportSubject[],
  statuses: readonly ServiceStatus[],
  healthy: Analysis,
): string {
  if (statuses.includes('split-brain')) return 'the writes of one side (split brain)';
  if (statuses.includes('data-lost')) return SINCE_BACKUP;
  const lostId = eventOfComponent(id).elementId;
  const reasons = reasonsOf(
    hit.flatMap(({ element, storageIds }) =>
      storageIds.map((one) => storageLoss(one, lostId, healthy.groupOf(element.id))),
    ),
  );
  // A service without storage of its own has its data on the OS disk.
  const losesOsDisk = ({ element, storageIds }: ReportSubject): boolean =>
    isA(Service, element) &&
    !isStateless(element) &&
    storageIds.length === 0 &&
    failedWith(lostId, healthy.groupOf(element.id).index).has(element.serverId);
  if ((sort === 'osDisk' || sort === 'raid') && hit.some(losesOsDisk)) return SINCE_BACKUP;
  const holdsOnlyCopy =
    HOLDS_DISKS.includes(sort) && (reasons.some((reason) => reason.startsWith(NO_COPY)) || hit.some(losesOsDisk));
  if (holdsOnlyCopy || (sort === 'array' && hit.length > 0)) return `${SINCE_BACKUP}, if its disks are destroyed`;
  const tier = hit.find((one) => {
    const memberIds = isA(Tier, one.element) ? one.element.memberIds : [];
    return (
      'required' in one && one.required.some((member) => memberIds.includes(member.element.id) && losesOsDisk(member))
    );
  });
  const why =
    reasons.find((reason) => !reason.startsWith(NO_COPY)) ??
    (tier && `It depends on the replication within ${tier.element.name}, which is assumed.`);
  if (why !== undefined) return `unknown. ${why}`;
  const isAtRisk = hit.some(({ element }) =>
    healthy.groupOf(element.id).simulation.effects['risks-data'].has(element.id),
  );
  return isAtRisk ? 'unknown, because of an error or a risk of the design' : 'none';
}

/** The data that a takeover loses. */
export function describeLag(losses: readonly Estimate[]): string {
  const [why] = reasonsOf(losses);
  const lag = Math.max(0, ...losses.map((loss) => (loss.ok ? loss.value : 0)));
  const known = lag === 0 ? 'none' : `the last ${formatDuration(lag)}`;
  return `if an operator switches, ${why === undefined ? known : `unknown. ${why}`}`;
}

function reasonsOf(losses: readonly Estimate[]): readonly string[] {
  return losses.flatMap((loss) => (loss.ok || loss.error === NO_DATA ? [] : loss.error));
}
