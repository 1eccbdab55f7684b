import { groupBy } from '#core/model/groupBy.ts';
import { ConfigLimitError } from '#formats/config/source.ts';
import { formatCount } from '#import/limits.ts';
import { allOptionsOf, isDiskless, scopesOf, type Scope } from '#formats/drbd/effectiveSettings.ts';
import type { DrbdOption } from '#formats/drbd/options.ts';
import { normalValue } from '#formats/drbd/optionValues.ts';
import type { DrbdHost } from '#formats/drbd/parseDrbd.ts';
import type { Definition } from './definitions.ts';
import { generationOf } from './generationOf.ts';

/** A definition with the one set of options that a design has. It depends only on the settings in effect. */
export interface Resolved {
  readonly definition: Definition;
  readonly isDrbd9: boolean;
  readonly scopes: readonly Scope[];
  /** The hosts that a synchronous pair reaches only with protocol A. */
  readonly remote: readonly DrbdHost[];
  readonly options: readonly DrbdOption[];
  /** The names of the options that a section inside the resource sets for its replicas. */
  readonly nested: readonly string[];
}

/** For these, the value that sorts last is the safer one, and wins. For any other option, the most frequent value does. */
const SAFEST_WINS = /^(?:protocol|fencing|disk-flushes|md-flushes|disk-drain)$/;

export function resolveOptions(definition: Definition): Resolved {
  const isDrbd9 = generationOf(definition)?.value === '9';
  const scopes = scopesOf(definition, isDrbd9);
  const remote = remoteHostsOf(definition.hosts, scopes);
  const chosen = new Map<string, DrbdOption | undefined>(definition.options.map((option) => [option.name, option]));
  const [outer, nested] = [new Set(definition.options), new Set<string>()];
  for (const all of groupBy(scopes, ({ level }) => level).values()) {
    // The bundle has its own options for the connections of remote copies and tiebreakers.
    const ordinary = all.filter(({ hosts }) => !hosts.some((host) => remote.includes(host) || isDiskless(host)));
    const voters = ordinary.length > 0 ? ordinary : all;
    for (const name of new Set(voters.flatMap(({ options }) => [...options.keys()]))) {
      const options = voters.map((scope) => scope.options.get(name));
      const [winner, other] = [...groupBy(options, (option) => normalValue(name, option?.value))].sort(
        ([a, ofA], [b, ofB]) => (SAFEST_WINS.test(name) ? 0 : ofB.length - ofA.length) || (a < b ? 1 : -1),
      );
      // The size of one volume would cut another short, and drbdadm sets `bitmap no` for a diskless peer by itself.
      if (name === 'size' && other) chosen.delete(name);
      else if (name !== 'bitmap' || voters === ordinary) chosen.set(name, winner?.[1].find(Boolean));
      if (!definition.isRunning && options.some((option) => option && !outer.has(option))) nested.add(name);
    }
  }
  const options = [...chosen.values()].filter((option) => option !== undefined);
  return { definition, isDrbd9, scopes, remote, options, nested: [...nested] };
}

/** The most settings in effect of an import. 1,000 resources with three hosts and 20 options have about 400,000. */
export const MAX_SETTINGS = 2_000_000;
/** About as many as a bundle sets. */
const BUNDLE_OPTIONS = 20;

/**
 * A short file can have many settings in effect, because they grow with the square of the hosts.
 * @throws ConfigLimitError past the limit.
 */
export function requireFewSettings(definitions: readonly Definition[]): void {
  let count = 0;
  for (const definition of definitions) {
    const { hosts, options, at } = definition;
    const names = Math.max(options.length, new Set(allOptionsOf(definition).map(({ name }) => name)).size);
    count +=
      (hosts.length * hosts.reduce((sum, { volumes }) => sum + volumes.length + 1, 0) * (names + BUNDLE_OPTIONS)) / 2;
    if (count > MAX_SETTINGS)
      throw new ConfigLimitError(
        at,
        `The DRBD resources exceed the limit of ${formatCount(MAX_SETTINGS)} settings for their hosts, volumes and connections.`,
      );
  }
}

function remoteHostsOf(hosts: readonly DrbdHost[], scopes: readonly Scope[]): readonly DrbdHost[] {
  const connections = scopes.filter(({ level }) => level === 'connection');
  const remote = hosts.filter((host) => {
    const own = connections.filter((connection) => connection.hosts.includes(host));
    const protocols = own.map(({ options }) => normalValue('protocol', options.get('protocol')?.value));
    return !isDiskless(host) && own.length > 0 && protocols.every((protocol) => protocol === 'A');
  });
  return hosts.length - remote.length === 2 ? remote : [];
}
