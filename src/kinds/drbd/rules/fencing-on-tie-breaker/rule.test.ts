import { expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { importedCluster } from '#tests/import/runningCluster.ts';
import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { Volume } from '../../model/elements.ts';
import { rule } from './rule.ts';

const MESH = 'connection-mesh { hosts oak elm ash; }';
const EXEMPT = 'net { fencing dont-care; }';
const pairs = (last) => `connection { host oak; host elm; }
connection { host oak; host ash; ${EXEMPT} }
connection { host elm; host ash; ${last} }`;
const withAsh = (connections, disk = 'disk none;', ...more) => ({
  'r0.res': [
    ['10.1.0.2:7789; }', `10.1.0.2:7789; }\non ash { node-id 2; address 10.1.0.3:7789; ${disk} }\n${connections}`],
    ...more,
  ],
});

fileRuleCases(rule, {
  bad: {
    'a mesh': [withAsh(MESH), 'connection-mesh'],
    'one forgotten connection': [withAsh(pairs('')), 'elm; host ash'],
  },
  good: {
    'exempt connections': withAsh(pairs(EXEMPT)),
    'a third disk': withAsh(MESH, ''),
    'a policy that does not suspend': withAsh(MESH, undefined, ['resource-and-stonith', 'resource-only']),
    'a custom handler': withAsh(MESH, undefined, ['/usr/lib/drbd/crm-fence-peer.9.sh', '/usr/local/bin/fence']),
  },
});

test.each([
  [MESH, [true, false, true]],
  [pairs(EXEMPT), [true, true, true]],
])('the simulation suspends the writes only while a fenced tiebreaker is away (%#)', (connections, expected) => {
  const design = importedCluster(withAsh(connections));
  const idOf = (name) => Object.values(design.elements).find(({ hostName }) => hostName === name).id;
  const writes = [[], ['fail'], ['fail', 'recover']].map((types) => {
    const { index, offers } = engine.analyze(
      design,
      types.map((type) => ({ type, elementId: idOf('ash') })),
    );
    return ['oak', 'elm'].some((name) => offers.offerOf(index.all(Volume)[0].id, idOf(name)).access === 'read-write');
  });
  expect(writes).toEqual(expected);
});
