import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { ElementId } from '#core/model/element.ts';
import { isInSubnet, parseSubnet } from '#core/network/subnet.ts';
import { joinFirstNames, joinNames } from '#core/rules/formatNames.ts';
import { shellCommand } from '#formats/shell.ts';

/** How clients that are not in the design mount an export or a volume, on one side of a change. */
export interface ExternalAccess {
  readonly name: string;
  /** Subnets, addresses and hostnames. */
  readonly clients: readonly string[];
  /** The types of such a mount, separated by commas. */
  readonly types: string;
  /** What the clients can have in /etc/fstab, the preferred form first. */
  readonly sources: readonly string[];
  /** The settings that a mount cannot follow, by their names. */
  readonly fixed: Readonly<Record<string, string>>;
  /** The servers or the filer. */
  readonly hostIds: readonly ElementId[];
  /** The elements that provide the storage, and its address. */
  readonly providerIds: readonly ElementId[];
}

interface Circumstances {
  /** The data moves to other storage. */
  readonly isMoved?: boolean;
  /** A shell test for the servers that the given clients have unmounted, if there is one. */
  readonly unmountedTest?: (clients: readonly string[]) => string | undefined;
}

/** The clients unmount before a change takes their storage away, and mount it again at the end. */
export function externalClientSteps(
  old: ExternalAccess,
  now: ExternalAccess | undefined,
  { isMoved = false, unmountedTest }: Circumstances = {},
): readonly ChangeStep[] {
  const staying = old.clients.filter((client) => now?.clients.some((entry) => includesClient(entry, client)));
  const changed = [
    ...Object.keys(old.fixed).filter((name) => old.fixed[name] !== now?.fixed[name]),
    ...(isMoved ? ['storage'] : []),
  ];
  const leaving = old.clients.filter((client) => changed.length > 0 || !staying.includes(client));
  const reason = !now
    ? `${old.name} is removed.`
    : changed.length > 0
      ? `The change affects the ${joinNames(changed)} of ${old.name}, and existing mounts do not follow that.`
      : `They lose their access to ${old.name}, unless another entry admits them.`;
  const check = unmountedTest?.(leaving);
  const unmount = manualStep('first', {
    title: `Unmount ${old.name} on the external clients ${joinFirstNames(leaving)}`,
    explanation: `${reason} A mount that stays would hang or fail. On each client in ${leaving.join(', ')}, stop what uses the mount, unmount it, and disable its line in /etc/fstab or its automounter entry.`,
    hostIds: old.hostIds,
    manualCommands: [`# On each client, for ${old.sources[0]}:`, `findmnt -t ${old.types}`, 'umount MOUNT_POINT'],
    ...(check !== undefined && { check, outcome: 'partial' }),
    needs: old.providerIds.map(facts.former),
    provides: old.providerIds.map(facts.released),
    elementIds: [],
  });
  const returns = staying.length > 0 && (changed.length > 0 || old.sources.some((one) => !now?.sources.includes(one)));
  return [
    ...(leaving.length > 0 ? [{ ...unmount, phase: 'cluster', stage: 'data-check', rank: -3 } as const] : []),
    ...(now && returns ? [mountStep(now, staying)] : []),
  ];
}

/** True if an entry of a client list admits every address of another. */
export function includesClient(entry: string, client: string): boolean {
  const [address = ''] = client.split('/');
  const isNarrower = (parseSubnet(client)?.prefix ?? Infinity) >= (parseSubnet(entry)?.prefix ?? Infinity);
  return entry === client || entry === '*' || (isNarrower && isInSubnet(address, entry));
}

function mountStep(
  { name, types, sources: [source = ''], hostIds, providerIds }: ExternalAccess,
  clients: readonly string[],
): ChangeStep {
  return manualStep('last', {
    title: `Mount ${name} again on the external clients ${joinFirstNames(clients)}`,
    explanation: `On each client in ${clients.join(', ')}, make ${source} the source in /etc/fstab or the automounter. If the client uses a name instead, update DNS or its /etc/hosts. Then mount it again, and start what uses it.`,
    hostIds,
    manualCommands: [
      '# On each client:',
      '! mountpoint -q MOUNT_POINT || umount MOUNT_POINT',
      'mount MOUNT_POINT',
      `${shellCommand('findmnt', '-t', types)} MOUNT_POINT && ls MOUNT_POINT`,
    ],
    needs: providerIds.map(facts.element),
    elementIds: [],
  });
}
