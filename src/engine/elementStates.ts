import { memoize } from '#core/lazy.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { isOutage, STATUS_LABELS, type ServiceStatus } from '#core/resilience/serviceStatus.ts';
import {
  Box,
  hasStorage,
  isAvailable,
  isCorrupted,
  isServedByStandby,
  Mount,
  Service,
  Tier,
} from '#kinds/common/index.ts';
import type { KindState, ViewContext } from '#kinds/contract/kind.ts';
import { kinds } from '#kinds/index.ts';
import { statusOf } from './resilience/serviceStatus.ts';
import { reportSubjectsOf, servedStorageOf } from './resilience/subjects.ts';

/** What a simulated state means for one element. The picture, the outline, the status and the events all show this. */
export interface ElementState extends KindState {
  /** Set for what is down, directly or with something that it is in or on. A fenced server may still be powered on. */
  readonly loss?: 'failed' | 'fenced' | undefined;
  /** Why something that has not failed itself serves nobody: "stopped", "no access", "unavailable", "split brain". */
  readonly outage?: string | undefined;
  /** For a service, and for what else the resilience report lists. */
  readonly status?: ServiceStatus | undefined;
}

/** The outage of something whose work an assumed standby does. Its `status` is that of its clients. */
export const TAKEN_OVER = 'taken over';

/** The state of an element of a group. */
export function elementState(element: ElementBase, view: ViewContext): ElementState {
  const { id } = element;
  const { failed, fenced, revoked } = view.simulation;
  const own = kinds.reduce<KindState | undefined>((found, kind) => found ?? kind.stateOf?.(element, view), undefined);
  const status = statusesIn(view).get(id);
  const loss =
    fenced.has(id) || revoked.has(id) ? 'fenced' : failed.has(id) && !own?.hasTakenOver ? 'failed' : undefined;
  return { ...own, status, loss, outage: loss ? undefined : outageOf(element, own?.hostIds, status, view) };
}

/** The status of each subject of a group. */
export const statusesIn = memoize(
  (view: ViewContext): ReadonlyMap<ElementId, ServiceStatus> =>
    new Map(reportSubjectsOf(view.paths).map((subject) => [subject.element.id, statusOf(subject, view)])),
);

function outageOf(
  element: ElementBase,
  hostIds: KindState['hostIds'],
  status: ServiceStatus | undefined,
  view: ViewContext,
): string | undefined {
  if (status && !isOutage(status)) return isServedByStandby(element, view) ? TAKEN_OVER : undefined;
  if (hostIds?.length === 0) return 'stopped';
  if (isA(Service, element) || isA(Mount, element)) {
    if (isCorrupted(element, view)) return 'corrupted';
    const isWaiting = !hostIds?.some((id) => hasStorage(element, id, view));
    if (isWaiting && (status ?? 'unavailable') === 'unavailable') return 'no access';
  }
  if (status) return STATUS_LABELS[status];
  const isDown =
    isA(Box, element) || isA(Tier, element)
      ? !isAvailable(element, view)
      : servedStorageOf(element, view.paths)?.hostsIn(view).length === 0;
  return isDown ? STATUS_LABELS.unavailable : undefined;
}
