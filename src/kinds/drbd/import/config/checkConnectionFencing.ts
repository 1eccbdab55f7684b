import { settingOf } from '#formats/config/source.ts';
import { isDiskless } from '#formats/drbd/effectiveSettings.ts';
import type { ConfigDraft } from '#import/config/configDraft.ts';
import type { Resource } from '../../index.ts';
import { FENCED_TIE_BREAKER } from '../../model/fencedTieBreaker.ts';
import type { Resolved } from './resolveOptions.ts';

/** Records a connection to a tiebreaker that has the fencing policy of the replicas. */
export function checkConnectionFencing(draft: ConfigDraft, resource: Resource, resolved: Resolved): void {
  const handler = settingOf(resolved.options, 'fence-peer')?.value;
  // drbdsetup does not show the handlers. A custom one may know about diskless peers.
  if (handler !== undefined && !/\/(?:crm-)?fence-peer(?:\.9)?\.sh/.test(handler)) return;
  for (const { hosts, options, connection } of resolved.scopes) {
    const [policy, tieBreaker] = [options.get('fencing'), hosts.find(isDiskless)];
    if (!connection || !tieBreaker || hosts.every(isDiskless) || policy?.value !== 'resource-and-stonith') continue;
    const message = `${resolved.definition.name} applies resource-and-stonith to the diskless ${tieBreaker.name ?? 'host'}, so its loss suspends all writes.`;
    draft.mistake(
      resource,
      FENCED_TIE_BREAKER,
      connection.options.includes(policy) ? policy.at : connection.at,
      message,
    );
  }
}
