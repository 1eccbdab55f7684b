import type { ConfigFile } from '#bundle/files/configFragment.ts';
import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import type { OpenPort } from '#bundle/runbook/deployment.ts';
import { isRestricted } from '#bundle/runbook/portBody.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { quoteShell } from '#formats/shell.ts';
import { Address } from '#kinds/common/index.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { secretSteps, type UsedText } from './secretSteps.ts';
import { isStandIn } from './unknownValues.ts';

/** The packages and ports that the target needs in addition, and the secrets that the other steps use. */
export function prerequisiteSteps(context: ChangeContext, used: readonly UsedText[]): readonly ChangeStep[] {
  const packages = additions(context, ({ deployment }, hostId) =>
    deployment.packages.flatMap((need) => (need.hostIds.includes(hostId) ? need.packages.map(quoteShell) : [])),
  );
  // A host that leaves keeps its services until then, so it accepts the new hosts on the ports that it has open.
  const portsOf = ({ deployment }: ChangeSide, hostId: ElementId): readonly OpenPort[] => {
    const own = context.before.deployment.ports.filter((port) => port.hostId === hostId);
    return deployment.ports.filter((port) =>
      deployment === context.after.deployment && context.leavingIds.has(hostId)
        ? own.some(({ protocol, ports }) => protocol === port.protocol && ports === port.ports)
        : port.hostId === hostId,
    );
  };
  // An item with a source opens a port to it, and one without closes the port to all others.
  const allPorts = additions(context, (side, hostId) => [
    ...portsOf(side, hostId).flatMap(({ protocol, ports: range, from }) =>
      [
        ...from,
        ...(side === context.after && context.blankIds.has(hostId) ? leavingSources(protocol, range, context) : []),
      ].map((one) => `${protocol} ${range} ${quoteShell(one)}`),
    ),
    ...(side === context.after ? closingItems(hostId, context) : []),
  ]);
  const isKnown = (item: string): boolean => !isStandIn(item.split(' ')[2] ?? '', context);
  const ports = allPorts.flatMap(({ hostIds, items }) =>
    items.some(isKnown) ? { hostIds, items: items.filter(isKnown) } : [],
  );
  const common = { stage: 'built-in', impact: 'none', elementIds: [] } as const;
  return [
    ...secretSteps(used, context),
    ...packages.map(({ hostIds, items }): ChangeStep => ({
      ...common,
      phase: 'packages',
      title: `Install ${items.join(', ')}`,
      hostIds,
      done: `has_packages ${items.join(' ')}`,
      commands: [`install_packages ${items.join(' ')}`],
      check: `has_packages ${items.join(' ')}`,
      undo: 'The packages stay installed.',
      provides: [facts.packages],
    })),
    ...ports.map(({ hostIds, items }): ChangeStep => ({
      ...common,
      phase: 'network',
      title: `Open the ports ${describePorts(items)}`,
      explanation: `Without firewalld or ufw, a port that is new is closed to all other hosts with nftables, or the step stops if not all its clients are known.${context.before.index.design.imported ? ' It allows the hosts of the design, so add any other clients yourself.' : ''}`,
      hostIds,
      commands: ['keep_file "$STATE/$DESIGN/ports"', 'detect_firewall', ...portCommands(items), 'load_filter'],
      check: 'detect_firewall',
      undo: ['close_new_ports'],
      provides: [facts.ports],
    })),
    ...allPorts.flatMap(({ hostIds, items }) =>
      unknownSourceSteps(
        items.filter((item) => !isKnown(item)),
        hostIds,
        context,
      ),
    ),
  ];
}

/** Takes the place of the source in the item of a port that needs protection, but that the plan cannot close. */
const UNKNOWN_CLIENTS = '?';

/**
 * A plan restricts only the ports that are new on a host. It cannot close one that has a source without an address, or that an imported
 * cluster uses on another host, because that would lock out the clients that the design lacks.
 */
function closingItems(hostId: ElementId, context: ChangeContext): readonly string[] {
  const { before, after } = context;
  const nameOf = ({ protocol, ports }: OpenPort): string => `${protocol} ${ports}`;
  const inUse = before.deployment.ports.filter((port) => port.hostId === hostId).map(nameOf);
  const imported = before.index.design.imported ? before.deployment.ports.map(nameOf) : [];
  return after.deployment.ports.flatMap((port) => {
    const name = nameOf(port);
    if (port.hostId !== hostId || inUse.includes(name) || !isRestricted(port, after.deployment)) return [];
    const hasUnknownClients = imported.includes(name) || port.from.some((source) => isStandIn(source, context));
    return hasUnknownClients ? `${name} ${UNKNOWN_CLIENTS}` : name;
  });
}

function portCommands(items: readonly string[]): readonly string[] {
  const exposed = items.filter((item) => item.endsWith(` ${UNKNOWN_CLIENTS}`));
  return [
    ...(exposed.length > 0 ? [`need_firewall_for ${quoteShell(describePorts(exposed))}`] : []),
    ...items.filter((item) => !exposed.includes(item)).map(commandFor),
  ];
}

function commandFor(item: string): string {
  const [protocol, range, source] = item.split(' ');
  return source === undefined ? `restrict_ports ${range}/${protocol}` : `open_port ${item} 'Change plan'`;
}

function describePorts(items: readonly string[]): string {
  return [...new Set(items.map((item) => item.split(' ', 2).toReversed().join('/')))].join(', ');
}

/** Asks for the firewall rules whose source is an address that the import lacks. */
function unknownSourceSteps(
  items: readonly string[],
  hostIds: readonly ElementId[],
  { after }: ChangeContext,
): readonly ChangeStep[] {
  const { index, hostNames } = after;
  const sources = index.all(Address).filter(({ ip }) => items.some((item) => item.endsWith(` ${ip}`)));
  const names = [...new Set(sources.map(({ serverId }) => hostNames.get(serverId)))].join(', ');
  const step = manualStep('first', {
    title: `Open the ports ${describePorts(items)} for ${names} by hand`,
    explanation: `The imported files do not have the addresses of ${names}. If no firewall is active, there is nothing to do. Otherwise add the rules, or enter the addresses in the target and plan again.`,
    hostIds,
    outcome: 'tested',
    provides: [facts.ports],
    elementIds: [],
  });
  return items.length > 0 ? [{ ...step, phase: 'network' }] : [];
}

/** The addresses from which the current hosts accept a port. A blank host needs them too while other hosts are still to leave. */
function leavingSources(protocol: string, range: string, { before, leavingIds }: ChangeContext): readonly string[] {
  const ips = [...leavingIds]
    .flatMap((id) => before.index.by(Address, 'serverId', id))
    .flatMap((address) => (unknownFields(address, before.index.design).includes('ip') ? [] : address.ip));
  return before.deployment.ports.flatMap((port) =>
    port.protocol === protocol && port.ports === range ? port.from.filter((one) => ips.includes(one)) : [],
  );
}

/** The known addresses of the hosts that open ports. They select the zones of firewalld. */
export function addressFiles({ after }: ChangeContext, steps: readonly ChangeStep[]): readonly ConfigFile[] {
  const { index, files, hostNames } = after;
  const isKnown = (id: ElementId): boolean => {
    const element = index.get(id);
    return !element || !unknownFields(element, index.design).includes('ip');
  };
  return steps
    .flatMap(({ phase, hostIds }) => (phase === 'network' ? hostIds : []))
    .flatMap((id) => files.get(`hosts/${hostNames.get(id)}/addresses`) ?? [])
    .map((file) => ({ ...file, lines: file.lines.filter(({ elementIds }) => elementIds.every(isKnown)) }));
}

/** What each host has only in the target. Hosts with the same additions are listed together. */
function additions(
  { before, after, leavingIds }: ChangeContext,
  itemsOf: (side: ChangeSide, hostId: ElementId) => readonly string[],
): readonly { readonly hostIds: readonly ElementId[]; readonly items: readonly string[] }[] {
  const hosts = [...after.deployment.hostIds, ...leavingIds].flatMap((hostId) => {
    const known = new Set(itemsOf(before, hostId));
    const items = [...new Set(itemsOf(after, hostId))].filter((item) => !known.has(item)).sort();
    return items.length > 0 ? { hostId, items } : [];
  });
  return [...groupBy(hosts, ({ items }) => items.join('\n')).values()].map((same) => ({
    hostIds: same.map(({ hostId }) => hostId),
    items: same[0].items,
  }));
}
