import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { defineRule } from '#core/rules/rule.ts';
import { SanArray } from '../../model/elements.ts';
import { hasMultipath, noPathRetry, serverSettings } from '../../model/pathSettings.ts';
import { arraysUsedBy } from '../../model/sanPaths.ts';
import { resetToDefault } from '../resetToDefault.ts';
import { serversOf } from '../serversOf.ts';

export const rule = defineRule({
  id: 'san/queue-shorter-than-failover',
  title: 'no_path_retry is shorter than a controller failover',
  severity: 'warning',
  remedy:
    'Increase “No-path retries” so that the retries multiplied by the polling interval exceed the controller failover time.',
  sources: [{ title: 'multipath.conf(5), no_path_retry' }, { title: 'multipath.conf(5), polling_interval' }],
  appliesTo: [SanArray],
  check(array, { index }) {
    if (!hasMultipath(array)) return [];
    const own = serverSettings([array]).pollingInterval;
    const polling = serversOf(array, index).reduce((least, id) => Math.min(least, pollingOn(id, index)), own);
    const retries = noPathRetry(array, polling);
    if (typeof retries === 'string' || retries * polling >= array.failoverSeconds) return [];
    return [
      {
        message: `A controller failover on ${array.name} can take ${array.failoverSeconds} s, but the servers fail I/O after ${retries * polling} s (${retries} retries, one every ${polling} s).`,
        fix: resetToDefault(array, `Retry for longer than a controller failover on ${array.name}`, ['noPathRetry']),
      },
    ];
  },
});

const known = memoize((_index: DesignIndex) => new Map<ElementId, number>());

/** The polling interval of a server in seconds, computed once per server. */
function pollingOn(serverId: ElementId, index: DesignIndex): number {
  const polling = known(index).get(serverId) ?? serverSettings(arraysUsedBy(index, serverId)).pollingInterval;
  known(index).set(serverId, polling);
  return polling;
}
