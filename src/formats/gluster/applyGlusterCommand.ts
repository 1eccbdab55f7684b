import { RUNNING_STATE_ONLY, type Command } from '../config/command.ts';
import { ConfigError, ConfigLimitError, leaveOut, quoted, type Located, type Report } from '../config/source.ts';
import { emptyVolume, readBrick, type GlusterBrick, type GlusterVolumeInfo } from './parseGluster.ts';

/** The volumes by name. */
export type Volumes = Map<string, GlusterVolumeInfo>;

/** A call of `gluster` without its options, such as `volume add-brick NAME …`. */
export interface GlusterCommand extends Located {
  readonly level: string;
  readonly action: string;
  readonly name: string;
  readonly words: readonly string[];
}

/** The most bricks or options in a volume that a command changes. The limit keeps each change cheap. */
export const MAX_CHANGED = 2_000;

export function readGlusterCommand({ words: all, at }: Command): GlusterCommand {
  const [level = '', action = '', name = '', ...words] = all.filter(
    (word) => !/^--(?:xml|mode=|remote-host=|wignore|timeout=|log-|glusterd-sock=|inet6)/.test(word),
  );
  return { level: level.replace(/^v(?:ol)?$/, 'volume'), action, name, words, at };
}

/**
 * Applies a command of `gluster volume`, or reports why it cannot.
 *
 * @throws ConfigError if glusterd would refuse it.
 */
export function applyGlusterCommand(volumes: Volumes, command: GlusterCommand, report: Report): void {
  const { level, action, name, words, at } = command;
  // An option for all volumes is recorded on one of them.
  const volume = name === 'all' ? volumes.values().next().value : volumes.get(name);
  const changesBrick = level === 'volume' && /^(?:remove|replace|reset)-brick$/.test(action);
  if (changesBrick && words.at(-1)?.includes(':/'))
    throw new ConfigError(at, 'It requires a last word such as commit or force.');
  const isPreparation = changesBrick && !/^(?:commit|force)$/.test(words.at(-1) ?? '');
  if (level === 'volume' && action === 'create') volumes.set(name, readCreate(name, words, command));
  else if (level === 'volume' && (isPreparation || /^(?:heal|rebalance|sync|reset-brick|clear-locks)$/.test(action)))
    leaveOut(report, command, RUNNING_STATE_ONLY, 'note');
  else if (level === 'peer' && action === 'detach' && detach(volumes, name)) return;
  else if (level !== 'volume' || !/^(?:start|stop|delete|set|reset|(?:add|remove|replace)-brick)$/.test(action))
    leaveOut(report, command, 'This command was not imported. For its result, add the output of gluster volume info.');
  else if (!volume)
    leaveOut(report, command, `No earlier command creates the volume ${quoted(name)}, so this one was not imported.`);
  else if (volume.bricks.length + volume.options.length > MAX_CHANGED)
    throw new ConfigLimitError(at, `The limit is ${MAX_CHANGED} bricks and options for a volume that commands change.`);
  else if (action === 'delete') {
    volumes.delete(name);
    report(at, `This command deletes the volume ${quoted(name)}, so the design does not have it.`, 'note');
  } else if (action === 'start' || action === 'stop') volume.isStarted = action === 'start';
  else if (action === 'set' || action === 'reset') changeOptions(volume, command);
  else if (action === 'add-brick') addBricks(volume, command);
  else if (action === 'remove-brick') removeBricks(volume, command);
  else {
    const [old, added] = bricksIn(command);
    if (!old || !added) throw new ConfigError(at, 'It requires the old and the new brick.');
    volume.bricks[indexOfBrick(volume, old)] = added;
    keepPeer(volume, old);
  }
}

/** A host stays in the pool without a brick, until it is detached. */
export function keepPeer(volume: GlusterVolumeInfo, { host, at }: Pick<GlusterBrick, 'host' | 'at'>): void {
  (volume.peers ??= new Map()).set(host, { at });
}

function detach(volumes: Volumes, host: string): boolean {
  return [...volumes.values()].filter(({ peers }) => peers?.delete(host)).length > 0;
}

function bricksIn(command: GlusterCommand): GlusterBrick[] {
  return command.words.filter((word) => word.includes(':/')).map((word) => readBrick(word, command));
}

function countAfter(words: readonly string[], keyword: string): number {
  return words.includes(keyword) ? Number(words[words.indexOf(keyword) + 1]) || 0 : 0;
}

function indexOfBrick({ bricks, name }: GlusterVolumeInfo, { host, path, at }: GlusterBrick): number {
  const bare = (text: string): string => text.replace(/\/$/, '');
  const index = bricks.findIndex((one) => one.host === host && bare(one.path) === bare(path));
  if (index < 0) throw new ConfigError(at, `The volume ${quoted(name)} has no brick ${quoted(`${host}:${path}`)}.`);
  return index;
}

/** Options can be named without their prefix, such as `ping-timeout` for `network.ping-timeout`. */
function changeOptions({ options }: GlusterVolumeInfo, { action, words, at }: GlusterCommand): void {
  const remove = (name: string): void => {
    const kept = options.filter((one) => name !== 'all' && one.name !== name && !one.name.endsWith(`.${name}`));
    options.splice(0, options.length, ...kept);
  };
  if (action === 'reset') return remove(words.find((word) => word !== 'force') ?? 'all');
  if (words.length === 0 || words.length % 2 === 1) throw new ConfigError(at, 'Each option requires one value.');
  for (let index = 0; index < Math.min(words.length, MAX_CHANGED); index += 2) {
    const [name = '', value = ''] = words.slice(index, index + 2);
    if (name !== 'group') remove(name);
    options.push({ name, value, at });
  }
}

/** With a higher replica count, glusterd gives each set its share of the new bricks. Otherwise they form new sets. */
function addBricks(volume: GlusterVolumeInfo, command: GlusterCommand): void {
  const { words, at } = command;
  const added = bricksIn(command);
  const hasArbiter = countAfter(words, 'arbiter') > 0;
  const replica = hasArbiter ? 3 : countAfter(words, 'replica') || volume.replica;
  const setSize = volume.disperse || volume.replica;
  const [growth, sets] = [replica - volume.replica, volume.bricks.length / setSize];
  if (growth < 0 || (growth > 0 && volume.disperse > 0))
    throw new ConfigError(at, `The volume cannot get the replica count ${replica} by adding bricks.`);
  if (added.length === 0 || (growth > 0 ? added.length !== growth * sets : added.length % setSize !== 0)) {
    const needed = growth > 0 ? `${growth * sets}` : `a multiple of ${setSize}`;
    throw new ConfigError(at, `The number of new bricks must be ${needed}, not ${added.length}.`);
  }
  for (const [index, brick] of added.entries()) {
    const place = growth > 0 ? (Math.floor(index / growth) + 1) * setSize + index : volume.bricks.length;
    volume.bricks.splice(place, 0, brick);
  }
  if (growth > 0) Object.assign(volume, { replica, arbiter: Number(hasArbiter) });
}

/** With a lower replica count, each set loses the same number of bricks. Otherwise whole sets are removed. */
function removeBricks(volume: GlusterVolumeInfo, command: GlusterCommand): void {
  const removed = new Set(
    bricksIn(command)
      .slice(0, MAX_CHANGED)
      .map((brick) => indexOfBrick(volume, brick)),
  );
  const replica = countAfter(command.words, 'replica') || volume.replica;
  const setSize = volume.disperse || volume.replica;
  const shrinkage = volume.replica - replica;
  const losses = Array.from({ length: Math.ceil(volume.bricks.length / setSize) }, () => 0);
  for (const index of removed) losses[Math.floor(index / setSize)] = (losses[Math.floor(index / setSize)] ?? 0) + 1;
  const isEven = losses.every((count) => (shrinkage === 0 ? count % setSize === 0 : count === shrinkage));
  if (removed.size === 0 || removed.size === volume.bricks.length || !isEven)
    throw new ConfigError(command.at, 'It must remove some whole sets, or lower the replica count in every set.');
  volume.bricks.splice(0, volume.bricks.length, ...volume.bricks.filter((_, index) => !removed.has(index)));
  for (const brick of bricksIn(command)) keepPeer(volume, brick);
  if (shrinkage > 0) Object.assign(volume, { replica, arbiter: 0 });
}

function readCreate(name: string, words: readonly string[], line: GlusterCommand): GlusterVolumeInfo {
  const count = (word: string): number => countAfter(words, word);
  const bricks = bricksIn(line);
  if (bricks.length === 0) throw new ConfigError(line.at, 'A volume requires bricks, each as host:/path.');
  const thinArbiter = count('thin-arbiter') > 0 ? bricks.pop() : undefined;
  const isDispersed = ['disperse', 'disperse-data', 'redundancy'].some((word) => words.includes(word));
  const data = count('disperse-data');
  const disperse =
    count('disperse') || (data > 0 && count('redundancy') > 0 ? data + count('redundancy') : bricks.length);
  const transport = words.includes('transport') ? words[words.indexOf('transport') + 1] : undefined;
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
