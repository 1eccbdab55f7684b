import { ANY_SOURCE, type OpenPort, type OpenPorts } from '#bundle/runbook/deployment.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import { formatName, joinNames } from '#core/rules/formatNames.ts';
import { listConnections } from '#engine/listConnections.ts';
import { classOf } from '#engine/resilience/components.ts';
import { paragraph, table, type Block } from '#formats/document.ts';
import { Address, FloatingAddress, Service } from '#kinds/common/index.ts';
import type { Facts } from './facts.ts';

/** Each of the hosts opens the port to each of the other sources: the id of a server, an address, a subnet or `ANY_SOURCE`. */
interface Rule {
  readonly hostIds: readonly ElementId[];
  readonly sources: readonly string[];
  readonly port: Pick<OpenPort, 'protocol' | 'ports' | 'why'>;
}

const byNumber = new Intl.Collator('en', { numeric: true });

/** The ports that the bundle opens in the servers' firewalls, and those of external storage. */
export function portBlocks({ engine, analysis: { index } }: Facts, open: OpenPorts): readonly Block[] {
  const list = (names: readonly string[]): string => joinNames([...new Set(names)].sort(byNumber.compare));
  const owners = new Map(index.all(Address).map(({ ip, serverId }) => [ip, serverId]));
  const namesOf = (ids: readonly string[]): string => list(ids.map((id) => formatName(index, id)));
  const rules = open.ports.map(({ hostId, protocol, ports, from, why, elementIds }): Rule => {
    const user = index.get(elementIds[0]);
    return {
      hostIds: [hostId],
      sources: from.map((source) => owners.get(source) ?? source).filter((source) => source !== hostId),
      port: { protocol, ports, why: isA(Service, user) && why === user.role.toUpperCase() ? user.name : why },
    };
  });
  const merged = [
    ...groupBy(mergeRules(rules), ({ hostIds, sources }) => `${hostIds.join()} ${sources.join()}`).values(),
  ].map((alike) => {
    const [{ hostIds, sources }] = alike;
    const from = sources.includes(ANY_SOURCE)
      ? 'any address'
      : isSameValue(hostIds, sources)
        ? 'the same hosts'
        : namesOf(sources);
    const purposes = [
      ...groupBy(
        alike.map(({ port }) => port),
        ({ why }) => why,
      ),
    ].map(([why, own]) => ({
      why,
      numbers: [...groupBy(own, ({ protocol }) => protocol)]
        .map(([protocol, same]) => `${protocol.toUpperCase()} ${same.map(({ ports }) => ports).join(', ')}`)
        .join(' and '),
    }));
    const texts = [...groupBy(purposes, ({ numbers }) => numbers)].map(
      ([numbers, same]) => `${numbers} (${list(same.map(({ why }) => why))})`,
    );
    return [namesOf(hostIds), from, texts.join('; ')];
  });
  const own = new Set([...owners.keys(), ...index.all(FloatingAddress).map(({ ip }) => ip)]);
  const external = listConnections(engine.kinds, index)
    .filter(
      ({ addresses, ports: numbers }) =>
        numbers.length > 0 && addresses.length > 0 && !addresses.some((ip) => own.has(ip)),
    )
    .map(({ from, to, addresses, ports: numbers }) => [list(addresses), list(from), `${numbers.join(', ')} (${to})`]);
  const blocks = table(['On', 'From', 'Ports'], [...merged, ...external], 'Ports to open');
  const hasSan = index.elements.some((element) => classOf(element, index) === 'path');
  const gap = !open.isComplete ? ' Others may be missing, because the design has invalid or unknown values.' : '';
  return blocks.length === 0 && gap === ''
    ? []
    : [...blocks, paragraph(`Management${hasSan ? ' and SAN' : ''} ports are not listed.${gap}`)];
}

/** Merges the rules of each port, as far as that opens it to no further source on any host. The lists of the result are sorted. */
function mergeRules(rules: readonly Rule[]): readonly Rule[] {
  const sorted = (ids: readonly string[]): string[] =>
    ids.includes(ANY_SOURCE) ? [ANY_SOURCE] : [...new Set(ids)].sort();
  const mergeBy = (some: readonly Rule[], idsOf: (rule: Rule) => readonly string[]): Rule[] =>
    [...groupBy(some, (rule) => JSON.stringify([rule.port, sorted(idsOf(rule))])).values()].map((alike) => ({
      port: alike[0].port,
      hostIds: sorted(alike.flatMap(({ hostIds }) => hostIds)),
      sources: sorted(alike.flatMap(({ sources }) => sources)),
    }));
  const ofHosts = mergeBy(rules, ({ hostIds }) => hostIds).filter(({ sources }) => sources.length > 0);
  // Hosts that admit each other and the same others, and then hosts that admit the same sources.
  const ofPeers = mergeBy(ofHosts, ({ hostIds, sources }) => [...hostIds, ...sources]);
  return mergeBy(ofPeers, ({ sources }) => sources);
}
