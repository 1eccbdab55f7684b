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
import { quoteShell } from '#formats/shell.ts';
import type { Program } from './planSwitchovers.ts';
import logic from './takeover.sh?raw';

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
  const { start, stop } = commandsOf(started);
  const list = (words: readonly string[]): string => `(${words.map(quoteShell).join(' ')})`;
  const body = (commands: readonly string[]): string => (commands.length > 0 ? commands : [':']).join('\n  ');
  const text = `#!/bin/bash
# Takes over from the production site on this host, or hands back. See runbook/93-site-takeover.md.
set -euo pipefail
resources=${list(plans.map(({ name }) => name))}
production_hosts=${list(production.map(({ host }) => host))}
production_addresses=${list(addresses)}

start_services() {
  ${body(start)}
}

stop_services() {
  ${body(stop)}
}

${logic.trimEnd()}`;
  return linesOf(text, ...copyIds);
}

/** The commands that start resources in their order, and those that stop them in reverse. */
export function commandsOf(resources: readonly Program[]): Record<'start' | 'stop', readonly string[]> {
  const actions = resources.map(startAndStop);
  return { start: actions.map(({ start }) => start), stop: actions.flatMap(({ stop }) => stop ?? []).reverse() };
}
