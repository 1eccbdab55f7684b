import { ANY_SOURCE, type OpenPorts } from '#bundle/runbook/deployment.ts';
import { isA } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { formatName, joinFirstNames } from '#core/rules/formatNames.ts';
import { listConnections } from '#engine/listConnections.ts';
import { paragraph, table, type Block } from '#formats/document.ts';
import { Address, FloatingAddress, Service } from '#kinds/common/index.ts';
import type { Facts } from './facts.ts';

const MAX_HOSTS = 8;
const byNumber = new Intl.Collator('en', { numeric: true });

/** The ports that the bundle opens in the servers' firewalls, and those of external storage. */
export function portBlocks({ engine, analysis: { index } }: Facts, open: OpenPorts): readonly Block[] {
  const list = (names: readonly string[]): string =>
    joinFirstNames([...new Set(names)].sort(byNumber.compare), MAX_HOSTS);
  const owners = new Map(index.all(Address).map(({ ip, serverId }) => [ip, formatName(index, serverId)]));
  const ports = open.ports
    .filter(({ from }) => from.length > 0)
    .map((port) => {
      const user = index.get(port.elementIds[0]);
      return { ...port, why: isA(Service, user) && port.why === user.role.toUpperCase() ? user.name : port.why };
    });
  const rows = [...groupBy(ports, ({ why }) => why)].map(([why, alike]) => {
    const hosts = alike.map(({ hostId }) => formatName(index, hostId));
    const sources = alike.flatMap(({ from }) =>
      from.includes(ANY_SOURCE) ? 'any address' : from.map((ip) => owners.get(ip) ?? ip),
    );
    const numbers = [...groupBy(alike, ({ protocol }) => protocol)].map(
      ([protocol, own]) => `${protocol.toUpperCase()} ${[...new Set(own.map((one) => one.ports))].join(', ')}`,
    );
    const isInternal = sources.every((name) => hosts.includes(name));
    return { why, numbers: numbers.join(' and '), hosts, from: isInternal ? 'the same hosts' : list(sources) };
  });
  const alike = [...groupBy(rows, ({ numbers, from }) => `${numbers} ${from}`).values()].map((same) => ({
    on: list(same.flatMap(({ hosts }) => hosts)),
    from: same[0].from,
    text: `${same[0].numbers} (${list(same.map(({ why }) => why))})`,
  }));
  const merged = [...groupBy(alike, ({ on, from }) => `${on} ${from}`).values()].map((same) => [
    same[0].on,
    same[0].from,
    same.map(({ text }) => text).join('; '),
  ]);
  const own = new Set([...owners.keys(), ...index.all(FloatingAddress).map(({ ip }) => ip)]);
  const external = listConnections(engine.kinds, index)
    .filter(
      ({ addresses, ports: numbers }) =>
        numbers.length > 0 && addresses.length > 0 && !addresses.some((ip) => own.has(ip)),
    )
    .map(({ from, to, addresses, ports: numbers }) => [list(addresses), list(from), `${numbers.join(', ')} (${to})`]);
  const blocks = table(['On', 'From', 'Ports'], [...merged, ...external], 'Ports to open');
  const gap = !open.isComplete ? ' Others may be missing, because the design has invalid or unknown values.' : '';
  return blocks.length === 0 && gap === ''
    ? []
    : [...blocks, paragraph(`Ports for administration, fence devices and SAN arrays are not listed.${gap}`)];
}
