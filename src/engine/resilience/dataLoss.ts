import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { NO_DATA } from '#core/resilience/report.ts';
import { fail, succeed } from '#core/result.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { failedWith, isStateless, presetOf, Server, Service, Site, stackOf, tiersOf } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { Estimate, Subject } from '#kinds/contract/kindResilience.ts';
import { resilienceOfKinds } from '#kinds/resilience.ts';
import { createDataStatus } from './serviceStatus.ts';
import type { CompositeSubject } from './subjects.ts';

/** The start of the reason for a loss that is limited only by a backup. */
export const NO_COPY = 'No complete copy of its data exists';

export const UNFENCED = 'It goes on without fencing or quorum, which can end in a split brain.';

/** The seconds of writes that storage loses if a server or site never comes back. Remote copies do not count. */
export function storageLoss(storageId: ElementId, lostId: ElementId, healthy: ViewContext): Estimate {
  const { index, paths } = healthy;
  const fallen = failedWith(lostId, index);
  // The data of a storage system outlasts its controllers.
  const isGone = (one: ElementBase): boolean => fallen.has(one.id) && (isA(Server, one) || isA(Site, one));
  const statusOf = createDataStatus(
    healthy,
    (id) => paths.restsOn(id).length === 0 && ancestorsOf(index, id).some(isGone),
  );
  if (statusOf(storageId) === 'data-lost') {
    const lost = formatName(index, lostId);
    return fail(`${NO_COPY} outside ${lost}, so the loss depends on the last backup.`);
  }
  const [why] = stackOf([storageId], paths).flatMap((storage) =>
    [...fallen].flatMap((id) =>
      resilienceOfKinds.flatMap((kind) => kind.whyWritesAreLost?.(storage, id, healthy) ?? []),
    ),
  );
  return why === undefined ? succeed(0) : fail(why);
}

/** The RPO of a service, mount or storage, from that of each storage that it uses. */
export function subjectLoss(
  { element, storageIds }: Subject,
  { simulation }: ViewContext,
  lossOf: (storageId: ElementId) => Estimate,
): Estimate {
  const risk = simulation.effects['risks-data'].get(element.id);
  if (storageIds.length === 0) return fail(keepsData(element) ? DATA_ELSEWHERE : NO_DATA);
  return risk === undefined ? worstOf(storageIds.map(lossOf)) : fail(risk);
}

const DATA_ELSEWHERE = 'Its data is not on the storage of the design, so its loss depends on the last backup.';

/** Static content can be deployed again. */
function keepsData(element: ElementBase): boolean {
  if (!isA(Service, element)) return true;
  return element.role === 'guest' || (!isStateless(element) && presetOf(element).data !== 'static');
}

/** The worst RPO of the services behind the users or a tier. */
export function compositeLoss(
  { required }: CompositeSubject,
  { index }: ViewContext,
  lossOf: (service: CompositeSubject['required'][number]) => Estimate,
): Estimate {
  const losses = required.flatMap((one): Estimate[] => {
    const loss = lossOf(one);
    if (loss.ok) return [loss];
    const [tier] = tiersOf(one.element, index);
    if (tier && (loss.error !== NO_DATA || (isA(Service, one.element) && !isStateless(one.element))))
      return [fail(`The replication within ${tier.name} is assumed, so its data loss is not known.`)];
    return loss.error === NO_DATA ? [] : [fail(`${one.element.name}: ${loss.error}`)];
  });
  return losses.length === 0 ? fail(NO_DATA) : worstOf(losses);
}

/** The first estimate that is unknown, or else the largest. */
export function worstOf(estimates: readonly Estimate[]): Estimate {
  return estimates.find(({ ok }) => !ok) ?? succeed(Math.max(0, ...estimates.map((one) => (one.ok ? one.value : 0))));
}
