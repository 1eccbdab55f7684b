import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { elementsByKey } from '#core/rules/elementsByKey.ts';
import { dataMountOf } from './dataMount.ts';
import { Service } from '../elements/index.ts';

/** The amount of data that services specify for one storage element. */
export interface StoredData {
  /** Sorted by name. */
  readonly services: readonly Service[];
  /** The sum of users times quota in bytes, over the services that specify both. Undefined if none does. */
  readonly quotas: number | undefined;
  /** The total number of files, over the services that specify it. Undefined if none does. */
  readonly files: number | undefined;
}

/** The specified amounts of data, by the storage that holds each service's data on its preferred server. */
export const storedData = memoize((index: DesignIndex): ReadonlyMap<ElementId, StoredData> => {
  return new Map([...servicesByStorage(index)].map(([id, keepers]) => [id, sumUp(keepers)]));
});

const servicesByStorage = elementsByKey(Service, (service, index) => {
  const sourceId = dataMountOf(service, service.serverId, index)?.sourceId;
  return sourceId === undefined ? [] : [sourceId];
});

function sumUp(services: readonly Service[]): StoredData {
  const quotas = services.flatMap(({ users, quota }) =>
    users === undefined || quota === undefined ? [] : users * quota,
  );
  const files = services.flatMap((service) => service.files ?? []);
  return { services, quotas: total(quotas), files: total(files) };
}

/** Adds the smallest numbers first, so that rounding does not depend on the order of the services. */
function total(numbers: readonly number[]): number | undefined {
  return numbers.length === 0 ? undefined : numbers.toSorted((a, b) => a - b).reduce((sum, number) => sum + number, 0);
}
