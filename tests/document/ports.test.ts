import { expect, test } from 'vitest';
import type { OpenPort } from '#bundle/runbook/deployment.ts';
import type { Design } from '#core/model/design.ts';
import { portBlocks } from '#document/portBlocks.ts';
import type { Facts } from '#document/facts.ts';
import { engine } from '#engine/engine.ts';
import { Address, Server } from '#kinds/common/index.ts';
import { generator } from '#engine/generator.ts';
import { listPorts } from '#engine/listPorts.ts';
import { productionExamples } from '#templates/production/index.ts';
import { designOf } from '../support/designOf.ts';
import { sideBySide } from '../support/sideBySide.ts';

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

test('hosts that admit different sources to one port have a row each', () => {
  expect(rowsFor([port('alice', [BOB, OFFICE]), port('bob', [ALICE])])).toEqual([
    `alice | ${OFFICE} and bob | TCP 2049 (NFS)`,
    'bob | alice | TCP 2049 (NFS)',
  ]);
});

/** Each "host protocol port source" that the scripts of the bundle open, other than a host's to itself. */
function openedByScripts(design: Design): Set<string> {
  const { index } = engine.analyze(design);
  const nameOf = new Map([
    ...index.all(Server).map(({ hostName, name }) => [hostName, name] as const),
    ...index.all(Address).map(({ ip, serverId }) => [ip, index.get(serverId)!.name] as const),
  ]);
  const bundle = generator.bundle(engine.analyze(design), { images: 'later' });
  const scripts = bundle.ok ? bundle.value.entries.map(({ content }) => String(content)).join('\n') : '';
  const steps = scripts.matchAll(/^if step 'Open ports' (\S+) && apply; then\n(.*?)\nfi$/gms);
  const opened = [...steps].flatMap(([, host = '', body = '']) =>
    [...body.matchAll(/open_port (\S+) (\S+) '?([^\s']+)/g)]
      .map(([, protocol, ports, source = '']) => [nameOf.get(host), protocol, ports, nameOf.get(source) ?? source])
      .filter((rule) => rule[0] !== rule[3]),
  );
  return new Set(opened.map((rule) => rule.join(' ')));
}

/** The same, as a reader takes it from the table. The rows of filers name no protocol. */
function openedByTable(design: Design): Set<string> {
  const analysis = engine.analyze(design);
  const rows = portBlocks({ engine, analysis } as Facts, listPorts(analysis.view)).flatMap((block) =>
    block.type === 'table' ? block.rows.slice(1) : [],
  );
  const opened = rows.flatMap(([on = '', from = '', text = '']) => {
    const hosts = on.split(/, | and /);
    const sources = { 'the same hosts': hosts, 'any address': ['*'] }[from] ?? from.split(/, | and /);
    const ports = [...text.replace(/\(.*?\)/g, '').matchAll(/(TCP|UDP|SCTP) ([\d, -]+)/g)].flatMap(
      ([, protocol = '', numbers = '']) => numbers.split(',').map((one) => `${protocol.toLowerCase()} ${one.trim()}`),
    );
    return hosts.flatMap((host) =>
      sources.filter((source) => source !== host).flatMap((source) => ports.map((one) => `${host} ${one} ${source}`)),
    );
  });
  return new Set(opened);
}

/** The pair with names and addresses of its own. */
function pair(number: number): Design {
  const text = JSON.stringify(designOf('postgresql-drbd'))
    .replace(/alice|bob|pgdata|(?<=")postgres(?=")/g, `$&${number}`)
    .replace(/(?<=\d\.)(?:3[12]|10)(?=")/g, `${number}$&`.slice(number === 0 ? 1 : 0));
  return JSON.parse(text) as Design;
}

test.each([
  ...[...engine.templates, ...productionExamples].map(({ id }) => [id, () => designOf(id)] as const),
  ['three independent pairs', () => sideBySide([pair(0), pair(1), pair(2)], true)] as const,
])('the table has what the firewall step opens, host by host: %s', (_, make) => {
  const design = make();
  const opened = openedByScripts(design);
  expect(opened.size).toBeGreaterThan(0);
  expect(openedByTable(design)).toEqual(opened);
});
