import {
  ConfigError,
  contentLines,
  quoted,
  type Located,
  type Report,
  type Section,
  type Setting,
} from '../config/source.ts';
import { splitWords } from '../config/splitWords.ts';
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
}

function emptyVolume(name: string, { at }: Located): GlusterVolumeInfo {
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
function readBrick(text: string, { at }: Located): GlusterBrick {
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
    if (!current || /^(?:Volume Name|Volume ID|Snapshot Count|Bricks|Options Reconfigured)$/.test(name)) continue;
    const { volume } = current;
    if (name === 'Type') current.type = value;
    else if (name === 'Number of Bricks') current.count = { name, value, at };
    else if (name === 'Status') volume.isStarted = value === 'Started';
    else if (name === 'Transport-type') volume.transport = { name, value, at };
    else if (name === 'Thin-arbiter-path') volume.thinArbiter = readBrick(value, line);
    else if (/^Brick ?\d+$/.test(name)) volume.bricks.push(readBrick(value, line));
    else if (/^[a-z][\w.-]*$/.test(name)) volume.options.push({ name, value, at });
    else report(at, 'This line is not part of gluster volume info and was not imported.');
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
    report(root.at, 'This is not the output of gluster volume info. It was not imported.');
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

/**
 * Reads the commands `gluster volume create`, `set` and `start`, as in the setup script of a bundle.
 *
 * @throws ConfigError
 */
export function parseGlusterCommands(section: Section, report: Report): readonly GlusterVolumeInfo[] {
  const volumes = new Map<string, GlusterVolumeInfo>();
  for (const line of contentLines(section, { join: true })) {
    const [start] =
      /^(?:sudo\s+)?(?:gluster|g)\s+(?:--\S+\s+){0,9}vol(?:ume)?\s+(?=create|set|start)/.exec(line.text) ?? [];
    if (start === undefined) continue;
    if (/[$`{]/.test(line.text)) {
      report(line.at, 'A command that needs a shell to expand it was not imported.');
      continue;
    }
    const [command, name = '', ...words] = splitWords(line.text.slice(start.length), line.at);
    if (command === 'create') volumes.set(name, readCreate(name, words, line));
    // An option for all volumes is recorded on one of them.
    const volume = name === 'all' ? volumes.values().next().value : volumes.get(name);
    if (!volume) report(line.at, `The volume ${quoted(name)} is not created here, so this command was not imported.`);
    else if (command === 'start') volume.isStarted = true;
    else if (command === 'set') volume.options.push({ name: words[0] ?? '', value: words[1] ?? '', at: line.at });
  }
  return [...volumes.values()];
}

function readCreate(name: string, words: readonly string[], line: Located): GlusterVolumeInfo {
  const after = (word: string): string | undefined =>
    words.includes(word) ? words[words.indexOf(word) + 1] : undefined;
  const count = (word: string): number => Number(after(word)) || 0;
  const bricks = words.filter((word) => word.includes(':/')).map((word) => readBrick(word, line));
  const thinArbiter = count('thin-arbiter') > 0 ? bricks.pop() : undefined;
  const isDispersed = ['disperse', 'disperse-data', 'redundancy'].some((word) => words.includes(word));
  const data = count('disperse-data');
  const disperse =
    count('disperse') || (data > 0 && count('redundancy') > 0 ? data + count('redundancy') : bricks.length);
  const transport = after('transport');
  return {
    ...emptyVolume(name, line),
    // "replica 2 arbiter 1" and "replica 3 arbiter 1" are the same.
    replica: count('arbiter') > 0 ? 3 : count('replica') || 1,
    arbiter: count('arbiter'),
    ...(isDispersed && { disperse, redundancy: count('redundancy') || (data > 0 ? disperse - data : 0) }),
    isStriped: count('stripe') > 1,
    transport: transport === undefined ? undefined : { name: 'transport', value: transport, at: line.at },
    thinArbiter,
    bricks,
  };
}
