import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { Service } from '../../model/elements/index.ts';
import { staleLocksOf, type StaleLocks } from '../../model/staleLocks.ts';

/** For the drill that crashes a server: Markdown paragraphs on the services that its locks will delay. */
export function staleLockNotes(serverId: ElementId, paths: PathContext): readonly string[] {
  const delayed = paths.index.by(Service, 'serverId', serverId).flatMap((service) => {
    const locks = staleLocksOf(service, paths);
    return locks ? { name: escapeMarkdown(service.name), effect: describeEffect(locks) } : [];
  });
  return [...groupBy(delayed, ({ effect }) => effect)].map(
    ([effect, same]) =>
      `The locks of this host can delay the start of ${same.map(({ name }) => name).join(', ')}. ${effect}`,
  );
}

function describeEffect({ lease, wait }: StaleLocks): string {
  if (!lease) return 'With NFSv3 they stay until the host has booted, or until you release them on the NFS server.';
  const retry = wait ? '' : ' An earlier start fails, and Pacemaker repeats it after `failure-timeout`.';
  return `They expire about ${lease.seconds} s after the crash.${retry}`;
}
