import { leaveOut, settingOf } from '#formats/config/source.ts';
import type { DrbdHost } from '#formats/drbd/parseDrbd.ts';
import type { ConfigDraft } from '#import/config/configDraft.ts';
import type { Resource } from '../../index.ts';
import { FENCED_TIE_BREAKER } from '../../model/fencedTieBreaker.ts';
import type { Definition } from './definitions.ts';

export function isDiskless({ volumes }: DrbdHost): boolean {
  return volumes.length > 0 && volumes.every(({ disk }) => disk?.value === 'none');
}

/** Compares the fencing policy of each connection with that of a design: none for a tiebreaker, and otherwise the resource's. */
export function checkConnectionFencing(draft: ConfigDraft, resource: Resource, definition: Definition): void {
  const { name, options, hosts, connections, isRunning } = definition;
  const policy = settingOf(options, 'fencing');
  const handler = settingOf(options, 'fence-peer')?.value;
  // drbdsetup does not show the handlers. A custom one may know about diskless peers.
  const isStock = handler === undefined || /\/(?:crm-)?fence-peer(?:\.9)?\.sh/.test(handler);
  for (const { paths, fencing, at } of connections) {
    const ends = paths.flat();
    const joined = hosts.filter((one) =>
      ends.some(({ host, address }) => (host === undefined ? address?.ip === one.address?.ip : host === one.name)),
    );
    const tieBreaker = joined.find(isDiskless);
    // drbdsetup prints the policy for each connection that has one.
    const own = isRunning ? fencing : (fencing ?? policy);
    if (tieBreaker && !joined.every(isDiskless) && own?.value === 'resource-and-stonith' && isStock) {
      const message = `${name} applies resource-and-stonith to the diskless ${tieBreaker.name ?? 'host'}, so its loss suspends all writes.`;
      draft.mistake(resource, FENCED_TIE_BREAKER, fencing?.at ?? at, message);
    } else if (fencing && !isRunning && fencing.value !== (tieBreaker ? 'dont-care' : (policy?.value ?? 'dont-care'))) {
      leaveOut(draft.report, fencing, 'The fencing policy of a single connection was not imported.');
    }
  }
}
