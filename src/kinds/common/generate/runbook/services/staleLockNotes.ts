import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { Service } from '../../../model/elements/index.ts';
import { o2cbStallOf, staleLocksOf, type StaleLocks } from '../../../model/services/staleLocks.ts';

/** For the drill that crashes a server: Markdown paragraphs on the services that its locks will delay. */
export function staleLockNotes(serverId: ElementId, paths: PathContext): readonly string[] {
  const delayed = paths.index.by(Service, 'serverId', serverId).flatMap((service) => {
    const [name, locks] = [escapeMarkdown(service.name), staleLocksOf(service, paths)];
    if (locks) return { name, effect: describeEffect(locks) };
    const stall = o2cbStallOf(service, paths.index);
    return stall > 0 ? { name, effect: `O2CB recovers them about ${stall} s after the crash.` } : [];
  });
  return [...groupBy(delayed, ({ effect }) => effect)].map(
    ([effect, same]) =>
      `The locks of this host can delay the start of ${same.map(({ name }) => name).join(', ')}. ${effect}`,
  );
}

function describeEffect({ lease, wait, ownRetrySeconds }: StaleLocks): string {
  if (!lease) return 'With NFSv3 they stay until the host has booted, or until you release them on the NFS server.';
  const expiry = `They expire about ${lease.seconds} s after the crash.`;
  if (wait) return expiry;
  return ownRetrySeconds === 0
    ? `${expiry} An earlier start fails and is not repeated, so run \`crm_resource --cleanup\` after that time.`
    : `${expiry} An earlier start fails, and is repeated automatically.`;
}
