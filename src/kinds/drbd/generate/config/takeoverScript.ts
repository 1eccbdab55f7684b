import type { Workload } from '#kinds/drbd/model/remoteCopies.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ReplicaPlan, ResourcePlan } from './planResource.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { RemoteCopy } from '#kinds/drbd/model/elements.ts';
import { workloadAt } from '#kinds/drbd/model/remoteCopies.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ConfigLine } from '#bundle/files/configFragment.ts';
import { Address } from '#kinds/common/index.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { startAndStop } from './switchoverScript.ts';
import { linesOf } from '#bundle/files/configFragment.ts';

/** On the host, without the leading slash. */
export const TAKEOVER_SCRIPT = 'etc/drbd.d/takeover.sh';

/** A server with remote copies, and what it takes over. */
export interface Takeover extends Workload {
  readonly hostId: ElementId;
  readonly host: string;
  readonly copyIds: readonly ElementId[];
  readonly plans: readonly ResourcePlan[];
  /** One replica for each production host. */
  readonly production: readonly ReplicaPlan[];
}

export function planTakeovers(all: readonly ResourcePlan[], context: ViewContext): readonly Takeover[] {
  return [...groupBy(context.index.all(RemoteCopy), ({ serverId }) => serverId)].map(([hostId, copies]) => {
    const plans = all.filter(({ resource }) => copies.some(({ resourceId }) => resourceId === resource.id));
    const hosts = new Map(plans.flatMap(({ replicas }) => replicas).map((one) => [one.replica.serverId, one]));
    const production = [...hosts.values()].filter(({ isRemote }) => !isRemote);
    return {
      hostId,
      host: hosts.get(hostId)?.host ?? '',
      copyIds: copies.map(({ id }) => id),
      plans,
      production,
      ...workloadAt(copies, context),
    };
  });
}

/** Promotes the copies and starts their services, or does the reverse. It refuses while production shows any sign of life. */
export function takeoverScript(
  { plans, production, started, copyIds }: Takeover,
  index: DesignIndex,
): readonly ConfigLine[] {
  const addresses = production
    .flatMap(({ replica }) => index.by(Address, 'serverId', replica.serverId).map(({ ip }) => ip))
    .filter(isIpAddress);
  const actions = started.map(startAndStop);
  const body = (commands: readonly string[]): string => commands.map((command) => `\n  ${command}`).join('');
  const text = `#!/bin/bash
# Takes over from the production site on this host, or hands back. See runbook/93-site-takeover.md.
set -euo pipefail
resources=(${plans.map(({ name }) => name).join(' ')})
production=(${addresses.join(' ')})

refuse() {
  echo "$1" >&2
  exit 1
}

check_takeover() {
  local resource address status
  for resource in "\${resources[@]}"; do
    status=$(drbdsetup status "$resource") || refuse "$resource is not up. Run drbdadm up $resource."
    ! grep -E '^ +(${production.map(({ host }) => host).join('|')}) role:' <<<"$status" || refuse "A production host is still connected to $resource."
    ! grep -E '(^| )disk:' <<<"$status" | grep -Ev 'disk:(UpToDate|Consistent|Outdated)' ||
      refuse "The copy of $resource is incomplete or has no disk. Recover production, or restore a backup."
  done
  for address in "\${production[@]}"; do
    ! ping -q -c 1 -w 2 "$address" >/dev/null 2>&1 || refuse "Production still answers at $address. Power it off."
  done
}

start() {
  local resource
  for resource in "\${resources[@]}"; do
    # Production must not reconnect before it has discarded its own changes.
    drbdadm disconnect "$resource"
    # A copy that had fallen behind is outdated.
    drbdadm primary "$resource" || drbdadm primary --force "$resource"
  done${body(actions.map(({ start }) => start))}
}

stop() {${body(actions.flatMap(({ stop }) => stop ?? []).reverse())}
  drbdadm secondary "\${resources[@]}"
}

case "$*" in
  'start --production-is-off')
    check_takeover
    start
    ;;
  start)
    check_takeover
    refuse 'Production does not answer, but only the link may be down. Confirm that its hosts are powered off, then add --production-is-off.'
    ;;
  stop) stop ;;
  *)
    echo "Usage: $0 start [--production-is-off] | stop" >&2
    exit 2
    ;;
esac`;
  return linesOf(text, ...copyIds);
}
