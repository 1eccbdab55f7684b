import { isA, type ElementId } from '#core/model/element.ts';
import type { Status } from '#core/simulation/describeChanges.ts';
import type { StorageContext } from '#core/storage/offer.ts';
import { candidateServersOf, Mount } from '#kinds/common/index.ts';
import { Export, NfsServer } from '../model/elements.ts';
import { nfsHostOf, type NfsHost } from '../model/nfsHosts.ts';

const WAITS = 'On a hard mount, processes block until the server responds. No data is lost.';
const MAX_TIMEOUT_SECONDS = 600;

/** Whether each running client can use its NFS exports. `given` covers only exports that need no cluster resource. */
export function nfsClientStatuses(context: StorageContext, which: 'all' | 'given'): readonly Status[] {
  const { index, simulation } = context;
  return index
    .all(Export)
    .filter((served) => which === 'all' || !isA(NfsServer, nfsHostOf(served, index)))
    .flatMap((served) =>
      served.clientIds
        .filter((serverId) => !simulation.failed.has(serverId))
        .map((serverId) => clientStatus(served, serverId, context)),
    );
}

function clientStatus(served: Export, serverId: ElementId, { index, offerOf }: StorageContext): Status {
  const client = index.get(serverId)?.name ?? serverId;
  const offer = offerOf(served.id, serverId);
  const isServed = offer.access === 'read-write';
  const base = { key: `${served.id} ${serverId}`, isUsual: isServed, elementIds: [serverId, served.id] };
  if (isServed)
    return {
      ...base,
      text: `${client} can access ${served.name}.`,
      why: formatGrace(nfsHostOf(served, index)),
      mood: 'good',
    };
  if (offer.access === 'read-only')
    return {
      ...base,
      text: `${client} has read-only access to ${served.name}.`,
      why: offer.why ?? '',
      mood: 'bad',
    };
  const text = `${client} is waiting for ${served.name}.`;
  const mounts = index.by(Mount, 'sourceId', served.id).filter((mount) => candidateServersOf(mount).includes(serverId));
  const outcomes = (mounts.length > 0 ? mounts : [{ options: [] }]).map(({ options }) =>
    formatOutcome(served, options),
  );
  const why = [offer.why ?? '', ...new Set(outcomes)].join(' ').trim();
  return { ...base, text, why, mood: 'bad' };
}

/** The options of a mount override those of its export. Over TCP, a request fails after `timeo` tenths of a second for each attempt. */
function formatOutcome({ recovery }: Export, options: readonly string[]): string {
  if ((options.findLast((option) => /^(?:hard|soft|softerr)$/.test(option)) ?? recovery) === 'hard') return WAITS;
  const valueOf = (pattern: RegExp): string | undefined =>
    options.map((one) => pattern.exec(one)?.[1]).findLast(Boolean);
  const [timeo, retrans] = [Number(valueOf(/^timeo=(\d{1,9})$/)) || 600, Number(valueOf(/^retrans=(\d{1,9})$/) ?? 2)];
  const seconds = Math.min((timeo * (retrans + 1)) / 10, MAX_TIMEOUT_SECONDS);
  return `On a soft mount, I/O fails after ${seconds} s (timeo ${timeo}, retrans ${retrans}) and writes are discarded.`;
}

function formatGrace(host: NfsHost | undefined): string {
  const period = host?.graceSeconds === undefined ? '90 s by default' : `${host.graceSeconds} s`;
  return `After the server recovers, new opens and locks wait for the grace period (${period}).`;
}
