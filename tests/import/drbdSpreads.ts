/** The sections of a resource into which a variant puts statements. */
type Sections = Partial<
  Record<'common' | 'template' | 'resource' | 'volume' | 'alice' | 'aliceVolume' | 'bobVolume' | 'links', string>
>;

/** The files of a resource with two volumes. */
export function spreadFiles(hosts: readonly string[], parts: Sections, hasIds = true): Record<string, string> {
  const on = hosts.map(
    (host, at) => `  on ${host} {
    ${hasIds ? `node-id ${at}; ` : ''}address 192.0.2.${at + 1}:7788;
    ${parts[host] ?? ''}
    volume 0 { disk /dev/sdb;
      ${parts[`${host}Volume`] ?? ''}
    }
  }`,
  );
  const text = `${parts.common === undefined ? '' : `common {\n${parts.common}\n}`}
resource r0 {
  ${parts.template === undefined ? '' : 'template-file "shared.conf";'}
  ${parts.resource ?? ''}
  volume 0 { device minor 0; meta-disk internal;
    ${parts.volume ?? ''}
  }
  volume 1 { device minor 1; disk /dev/sdc; meta-disk internal; }
${on.join('\n')}
  ${parts.links ?? (hosts.length > 2 ? `connection-mesh { hosts ${hosts.join(' ')}; }` : '')}
}
`;
  return { 'r0.res': text, ...(parts.template !== undefined && { 'shared.conf': `common {\n${parts.template}\n}\n` }) };
}

export const [PAIR, TRIO] = [
  ['alice', 'bob'],
  ['alice', 'bob', 'charlie'],
];

/** The three connections of three hosts, each with its statements. */
export function connections(aliceBob: string, aliceCharlie: string, bobCharlie = aliceCharlie): string {
  return `connection { host alice; host bob;\n${aliceBob}\n}
connection { host charlie; host alice;\n${aliceCharlie}\n}
connection { host bob; host charlie;\n${bobCharlie}\n}`;
}

const net = (options: string): string => `net { ${options}; }`;
const disk = (options: string): string => `disk { ${options}; }`;
const link = (body: string): Sections => ({ links: `connection {\n${body}\n}` });
const path = (subnet: string, port = 7788): string =>
  `path { host alice address ${subnet}.1:${port}; host bob address ${subnet}.2:${port}; }`;
const of = (hosts: readonly string[], variants: readonly Sections[], hasIds = true): Record<string, string>[] =>
  variants.map((parts) => spreadFiles(hosts, parts, hasIds));

/** Sets of files. Some in each set have the same settings in effect, and drbdadm tells which. */
export const SPREADS = [
  {
    title: 'net options',
    version: '9',
    variants: of(TRIO, [
      { links: connections(net('ko-count 3'), '') },
      {},
      { resource: net('protocol C; ko-count 7') },
      { links: `connection-mesh { hosts alice bob charlie; ${net('ko-count 3')} }` },
      { common: net('ko-count 3') },
      { common: net('ko-count 5; protocol B'), template: net('ko-count 3') },
      { resource: net('ko-count 3'), links: connections('', net('ko-count 7')) },
      { resource: net('ko-count 5'), links: connections(net('ko-count 3'), net('ko-count 3')) },
      { links: connections('', net('ko-count 3'), '') },
    ]),
  },
  {
    title: 'a remote copy',
    version: '9',
    variants: of(TRIO, [
      { links: connections('', net('protocol A')) },
      { resource: net('protocol A'), links: connections(net('protocol C'), '') },
      { links: connections('', net('protocol A; sndbuf-size 10M')) },
      { links: connections('', net('protocol A; on-congestion pull-ahead; congestion-fill 5M')) },
      { links: connections('', net('protocol A; sndbuf-size 10240k; on-congestion block')) },
      { links: connections('', net('protocol A; on-congestion pull-ahead; congestion-fill 10240')) },
      { links: connections('', `${net('protocol A')} ${disk('c-max-rate 10M')}`) },
    ]),
  },
  {
    title: 'disk, peer device and host options',
    version: '9',
    variants: of(PAIR, [
      { volume: disk('c-max-rate 10M') },
      { aliceVolume: disk('c-max-rate 10240') },
      link(`host alice; host bob; volume 0 { ${disk('c-max-rate 10M')} }`),
      link(`host alice; host bob; ${disk('c-max-rate 10M')}`),
      { common: disk('c-max-rate 10M') },
      { volume: disk('al-extents 3001') },
      { aliceVolume: disk('al-extents 3001') },
      { aliceVolume: disk('al-extents 3001'), bobVolume: disk('al-extents 3001') },
      { resource: 'options { auto-promote no; }' },
      { alice: 'options { auto-promote no; }' },
    ]),
  },
  {
    title: 'addresses and ports',
    version: '9',
    variants: of(PAIR, [
      link('host alice port 7790; host bob port 7791;'),
      {},
      link(path('192.0.2')),
      link(`${path('192.0.2')}\n${path('198.51.100', 7789)}`),
      link(`${path('192.0.2')}\n${path('198.51.100')}`),
      link(path('192.0.2', 7790)),
      link('host bob port 7790; host alice port 7790;'),
    ]),
  },
  {
    title: 'DRBD 8.4',
    version: '8.4',
    variants: of(
      PAIR,
      [
        { aliceVolume: disk('resync-rate 10M') },
        { volume: disk('resync-rate 10M') },
        { common: 'protocol B; syncer { rate 10M; }', resource: 'disk { no-disk-flushes; }' },
        {
          resource: `${net('protocol B')} ${disk('resync-rate 10240; disk-flushes no')}`,
          volume: disk('resync-rate 20M'),
        },
        { aliceVolume: disk('resync-rate 10M'), bobVolume: disk('resync-rate 10M') },
        { aliceVolume: disk('disk-barrier'), bobVolume: disk('disk-barrier yes'), resource: net('use-rle no') },
        { resource: disk('fencing resource-only') },
        { aliceVolume: disk('fencing resource-only') },
      ],
      false,
    ),
  },
] as const;
