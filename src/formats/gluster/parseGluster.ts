import {
  ConfigError,
  contentLines,
  leaveOut,
  quoted,
  type Located,
  type Report,
  type Section,
  type Setting,
} from '../config/source.ts';
import { childrenOf, readXml, type XmlNode } from '../config/readXml.ts';
import { parseGlusterStatus, type GlusterStatus } from './parseGlusterStatus.ts';

export interface GlusterBrick extends Located {
  readonly host: string;
  readonly path: string;
}

export interface GlusterVolumeInfo extends Located {
  readonly name: string;
  /** The number of bricks in a replica set, arbiters included; 1 if the volume is not replicated. */
  replica: number;
  arbiter: number;
  /** The number of bricks in a disperse set; 0 if the volume is not dispersed. */
  disperse: number;
  redundancy: number;
  isStriped: boolean;
  isStarted: boolean | undefined;
  transport: Setting | undefined;
  thinArbiter: GlusterBrick | undefined;
  readonly bricks: GlusterBrick[];
  readonly options: Setting[];
  /** The hosts that commands have left in the pool of the volume, with or without a brick. */
  peers?: Map<string, Located>;
}

export function emptyVolume(name: string, { at }: Located): GlusterVolumeInfo {
  const counts = { replica: 1, arbiter: 0, disperse: 0, redundancy: 0, isStriped: false };
  return {
    name,
    at,
    ...counts,
    isStarted: undefined,
    transport: undefined,
    thinArbiter: undefined,
    bricks: [],
    options: [],
  };
}

/** Parses a brick, `host:/path`. The host may be an IPv6 address, so it ends where the path starts. */
export function readBrick(text: string, { at }: Located): GlusterBrick {
  const colon = text.indexOf(':/');
  if (colon <= 0) throw new ConfigError(at, `Expected a brick as host:/path, but found ${quoted(text)}.`);
  return { host: text.slice(0, colon).trim(), path: text.slice(colon + 1).replace(/ \(arbiter\)$/, ''), at };
}

/**
 * Reads the text of `gluster volume info`, and of the commands that show the status of bricks, peers and heals.
 *
 * @throws ConfigError
 */
export function parseGlusterText(
  section: Section,
  report: Report,
): { readonly volumes: readonly GlusterVolumeInfo[]; readonly status: GlusterStatus } {
  const { status, rest } = parseGlusterStatus(contentLines(section));
  const volumes: { readonly volume: GlusterVolumeInfo; type: string; count: Setting | undefined }[] = [];
  for (const line of rest) {
    const { text, at } = line;
    const colon = text.indexOf(':');
    const [name, value] = [text.slice(0, Math.max(colon, 0)).trim(), text.slice(colon + 1).trim()];
    if (name === 'Volume Name') volumes.push({ volume: emptyVolume(value, line), type: '', count: undefined });
    const current = volumes.at(-1);
    if (!current || /^(?:Volume ID|Snapshot Count)$/.test(name)) continue;
    line.markUsed();
    if (/^(?:Volume Name|Bricks|Options Reconfigured)$/.test(name)) continue;
    const { volume } = current;
    if (name === 'Type') current.type = value;
    else if (name === 'Number of Bricks') current.count = { name, value, at };
    else if (name === 'Status') volume.isStarted = value === 'Started';
    else if (name === 'Transport-type') volume.transport = { name, value, at };
    else if (name === 'Thin-arbiter-path') volume.thinArbiter = readBrick(value, line);
    else if (/^Brick ?\d+$/.test(name)) volume.bricks.push(readBrick(value, line));
    else if (/^[a-z][\w.-]*$/.test(name)) volume.options.push({ name, value, at });
    else leaveOut(report, { at }, 'This line is not part of gluster volume info and was not imported.');
  }
  return { volumes: volumes.map(({ volume, type, count }) => withLayout(volume, type, count)), status };
}

/** Reads the size of the replica or disperse sets from a brick count such as `2 x (2 + 1) = 6`. */
function withLayout(volume: GlusterVolumeInfo, type: string, count: Setting | undefined): GlusterVolumeInfo {
  const text = count?.value.slice(0, 100).replaceAll(' ', '') ?? '';
  const total = Number(/\d+$/.exec(text)?.[0] ?? volume.bricks.length);
  if (count && total !== volume.bricks.length) {
    throw new ConfigError(count.at, `The volume has ${total} bricks, but ${volume.bricks.length} are listed.`);
  }
  const [, data, extra = '0'] = /x\(?(\d+)(?:\+(\d+)\))?=/.exec(text) ?? [];
  const setSize = data === undefined ? total : Number(data) + Number(extra);
  const isStriped = /stripe/i.test(type);
  if (/disperse/i.test(type)) return { ...volume, disperse: setSize, redundancy: Number(extra) };
  return /replicate/i.test(type)
    ? { ...volume, isStriped, replica: setSize, arbiter: Number(extra) }
    : { ...volume, isStriped };
}

const TRANSPORTS = ['tcp', 'rdma', 'tcp,rdma'];

/**
 * Reads `gluster volume info --xml`.
 *
 * @throws ConfigError
 */
export function parseGlusterXml(section: Section, report: Report): readonly GlusterVolumeInfo[] {
  const root = readXml(section);
  if (childrenOf(root, 'volInfo').length === 0)
    leaveOut(report, { at: root.at }, 'This is not the output of gluster volume info. It was not imported.');
  const textOf = (node: XmlNode, name: string): string | undefined => childrenOf(node, name)[0]?.text();
  return childrenOf(root, 'volInfo', 'volumes', 'volume').map((node) => {
    const count = (name: string): number => Number(textOf(node, name)) || 0;
    const [transport] = childrenOf(node, 'transport');
    const status = textOf(node, 'statusStr');
    return {
      ...emptyVolume(textOf(node, 'name') ?? '', node),
      replica: count('replicaCount') || 1,
      arbiter: count('arbiterCount'),
      disperse: count('disperseCount'),
      redundancy: count('redundancyCount'),
      isStriped: count('stripeCount') > 1,
      isStarted: status === undefined ? undefined : status === 'Started',
      transport: transport && { name: 'transport', value: TRANSPORTS[count('transport')] ?? '', at: transport.at },
      bricks: childrenOf(node, 'bricks', 'brick').map((brick) =>
        readBrick(textOf(brick, 'name') ?? brick.text(), brick),
      ),
      options: childrenOf(node, 'options', 'option').map((option) => ({
        name: textOf(option, 'name') ?? '',
        value: textOf(option, 'value') ?? '',
        at: option.at,
      })),
    };
  });
}
