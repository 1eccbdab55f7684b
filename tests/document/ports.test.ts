import { expect, test } from 'vitest';
import type { OpenPort } from '#bundle/runbook/deployment.ts';
import { portBlocks } from '#document/portBlocks.ts';
import type { Facts } from '#document/facts.ts';
import { engine } from '#engine/engine.ts';
import { designOf } from '../support/designOf.ts';

const facts = { engine, analysis: engine.analyze(designOf('drbd-single-primary')) } as Facts;
const [ALICE, BOB, OFFICE] = ['192.0.2.31', '192.0.2.32', '198.51.100.0/24'];

function port(host: string, from: readonly string[], fields: Partial<OpenPort> = {}): OpenPort {
  return { hostId: `server-${host}`, protocol: 'tcp', ports: '2049', from, why: 'NFS', elementIds: [], ...fields };
}

function rowsFor(ports: readonly OpenPort[]): string[] {
  return portBlocks(facts, { ports, isComplete: true }).flatMap((block) =>
    block.type === 'table' ? block.rows.slice(1).map((row) => row.join(' | ')) : [],
  );
}

test.each([
  ['each other', [port('alice', [BOB]), port('bob', [ALICE])], 'alice and bob | the same hosts'],
  [
    'each other and a subnet',
    [port('alice', [BOB, OFFICE]), port('bob', [ALICE, OFFICE])],
    `alice and bob | ${OFFICE}, alice and bob`,
  ],
  ['another server', [port('alice', [BOB])], 'alice | bob'],
  ['everyone', [port('bob', ['*']), port('alice', ['*'])], 'alice and bob | any address'],
])('the table of ports names all sources of hosts that admit %s', (_, ports, start) => {
  expect(rowsFor(ports)).toEqual([`${start} | TCP 2049 (NFS)`]);
});

test('ports share a row only if their hosts and sources are the same', () => {
  const web = { ports: '443', why: 'Web' };
  expect(
    rowsFor([
      port('alice', [OFFICE]),
      port('alice', [OFFICE], { ports: '111' }),
      port('alice', [OFFICE], { ports: '111', protocol: 'udp' }),
      port('alice', [OFFICE], web),
      port('alice', ['*'], { ...web, why: 'Webmail' }),
      port('alice', [], { ports: '3306', why: 'Closed to all' }),
      port('bob', [OFFICE], { ports: '25', why: 'Mail' }),
    ]),
  ).toEqual([
    `alice | ${OFFICE} | TCP 2049, 111 and UDP 111 (NFS); TCP 443 (Web)`,
    'alice | any address | TCP 443 (Webmail)',
    `bob | ${OFFICE} | TCP 25 (Mail)`,
  ]);
});

test.each([true, false])('only an incomplete list says that ports may be missing (complete: %s)', (isComplete) => {
  const blocks = portBlocks(facts, { ports: [port('alice', [])], isComplete });
  expect(JSON.stringify(blocks).includes('Others may be missing')).toBe(!isComplete);
});
