import * as fc from 'fast-check';
import { Box, Server, Service, Tier } from '../../src/kinds/common/index.ts';
import { emptyBuilder } from './builder.ts';

const SERVERS = 5;

/**
 * Up to three tiers on five servers, which they may share. The users need the first tier. Each tier needs some of its members, may depend on any other
 * tier, also in a cycle, and may depend on a managed database.
 */
export const tierModels = fc.array(
  fc.record({
    hosts: fc.uniqueArray(fc.nat(SERVERS - 1), { minLength: 1, maxLength: 4 }),
    spare: fc.nat(3),
    uses: fc.uniqueArray(fc.nat(2), { maxLength: 2 }),
    usesDatabase: fc.boolean(),
  }),
  { minLength: 1, maxLength: 3 },
);

const neededIn = ({ hosts, spare }) => Math.max(1, hosts.length - spare);

/** The design of a model, and the ids of everything in it that fails with some probability. */
export function tierDesign(model) {
  const builder = emptyBuilder();
  const servers = Array.from({ length: SERVERS }, (_, at) =>
    builder.add(Server, `server-${at}`, `s${at}`, { hostName: `s${at}` }),
  );
  const database = builder.add(Box, 'box-database', 'Database', { icon: 'database', availabilityPercent: 99.9 });
  model.forEach((tier, at) => {
    const memberIds = tier.hosts.map((host) =>
      builder.add(Service, `service-${at}-${host}`, `Service ${at}`, {
        serverId: servers[host],
        standbyIds: [],
        role: 'custom',
        dataPath: '',
      }),
    );
    const callsIds = [
      ...tier.uses.filter((other) => model[other]).map((other) => `tier-${other}`),
      ...(tier.usesDatabase ? [database] : []),
    ];
    builder.add(Tier, `tier-${at}`, `Tier ${at}`, { memberIds, needs: 'count', count: neededIn(tier), callsIds });
  });
  builder.add(Box, 'box-users', 'Users', { icon: 'users', callsIds: ['tier-0'] });
  return { design: builder.design, causes: [...servers, database] };
}

/** Whether the users have no service while these elements are down. It does not use the engine. */
export function failsWith(model, down) {
  const needed = new Set([model[0]]);
  for (const tier of needed) for (const other of tier.uses) needed.add(model[other] ?? tier);
  return [...needed].some(
    (tier) =>
      (tier.usesDatabase && down.has('box-database')) ||
      tier.hosts.filter((host) => !down.has(`server-${host}`)).length < neededIn(tier),
  );
}
