import { groupBy } from '#core/model/groupBy.ts';
import type { SourceLine } from '#core/model/imported.ts';
import type { Command } from '#formats/config/command.ts';
import {
  ConfigError,
  ConfigLimitError,
  formatSourceLocation,
  leaveOut,
  quoted,
  type Located,
  type Report,
} from '#formats/config/source.ts';
import {
  applyGlusterCommand,
  keepPeer,
  readGlusterCommand,
  type Volumes,
} from '#formats/gluster/applyGlusterCommand.ts';
import type { GlusterVolumeInfo } from '#formats/gluster/parseGluster.ts';
import { applyPcsCommand } from '#formats/pacemaker/applyPcsCommand.ts';
import { createConfigEditor } from '#formats/pacemaker/configEditor.ts';
import { emptyConfig } from '#formats/pacemaker/pacemakerConfig.ts';
import { createCrmInterpreter } from '#formats/pacemaker/parseCrmsh.ts';
import { createdBy, setsUpCluster } from './orderCommands.ts';
import { COMMAND_FORMATS } from './programs.ts';
import type { ConfigDocument } from './formats.ts';

type PrintedCluster = ConfigDocument<'cib' | 'crmsh' | 'pcs'>;

interface Replay {
  /** The documents so far. Commands replace and add some. */
  readonly documents: Set<ConfigDocument>;
  readonly report: Report;
  /** The commands that were left out. */
  readonly skipped: ReadonlySet<SourceLine>;
}

/**
 * Applies commands in order, and returns the documents with their result. Commands that follow a printed configuration change it.
 * Those that led to it are left out, because it has their result.
 *
 * @throws ConfigLimitError
 */
export function applyCommands(
  commands: readonly Command[],
  printed: readonly ConfigDocument[],
  report: Report,
): readonly ConfigDocument[] {
  const skipped = new Set<SourceLine>();
  const replay: Replay = {
    documents: new Set(printed),
    skipped,
    report: (at, message, kind, item) => {
      if (item) skipped.add(at);
      report(at, message, kind, item);
    },
  };
  for (const cluster of splitClusters(commands.filter(({ program }) => program !== 'gluster')))
    replayCluster(replay, cluster);
  replayGluster(
    replay,
    commands.filter(({ program }) => program === 'gluster'),
  );
  return [...replay.documents];
}

export const MAX_CLUSTERS = 100;

/** A `pcs cluster setup` that shares no name with the previous one starts another cluster. */
function splitClusters(commands: readonly Command[]): readonly (readonly Command[])[] {
  const clusters: Command[][] = [];
  let names: ReadonlySet<string> | undefined;
  for (const command of commands) {
    const own = setsUpCluster(command)
      ? command.words.filter((word) => !/^(?:-|cluster$|setup$)|=/.test(word))
      : undefined;
    if (clusters.length === 0 || (own && names && !own.some((name) => names?.has(name)))) clusters.push([]);
    if (clusters.length > MAX_CLUSTERS)
      throw new ConfigLimitError(command.at, `The commands set up more than the limit of ${MAX_CLUSTERS} clusters.`);
    if (own) names = new Set(own);
    clusters.at(-1)?.push(command);
  }
  return clusters;
}

function replayCluster(replay: Replay, commands: readonly Command[]): void {
  const { documents, report } = replay;
  const [first] = commands;
  if (!first) return;
  const words = new Set(commands.flatMap((command) => command.words));
  const printed = [...documents].filter(
    (one): one is PrintedCluster =>
      /^(?:cib|crmsh|pcs)$/.test(one.format) && (one as PrintedCluster).content.resources.length > 0,
  );
  const named = printed.filter(({ content }) => content.resources.some(({ id }) => words.has(id)));
  const base = named.at(-1) ?? (printed.length === 1 && !commands.some(setsUpCluster) ? printed[0] : undefined);
  const ids = new Set(base?.content.resources.map(({ id }) => id));
  const { earlier, later } = base ? splitAround(commands, base, ids) : { earlier: [], later: commands };
  const copies = printed.filter((one) => one !== base && one.content.resources.some(({ id }) => ids.has(id)));
  const current = base ? copies.filter((one) => !isOutdated(one, base, earlier)) : [];
  for (const copy of copies)
    if (base && !current.includes(copy) && documents.delete(copy)) reportOutdated(report, copy, base);
  if (current.length > 0)
    leaveAllOut(
      replay,
      later,
      'These commands were not imported, because several copies of the configuration are given.',
    );
  const isComplete = base !== undefined && base.content.nodes.length > 0;
  if (isComplete) leaveAllOut(replay, earlier, shownBy(base));

  const editor = createConfigEditor(base?.content.at ?? first.at, report);
  const applyCrm = createCrmInterpreter(editor);
  const apply = (command: Command): void =>
    command.program === 'pcs' ? applyPcsCommand(editor, command) : applyCrm(command);
  if (base) {
    // A part of a configuration, such as the output of `pcs resource config`, replaces only what it shows.
    const showsConstraints = base.content.constraints.length + base.content.locations.length > 0;
    const isShown = ({ words: own }: Command): boolean =>
      own.slice(0, 5).some((word) => /^(?:constraint|location|col+ocation|order)$/.test(word))
        ? showsConstraints
        : own.some((word) => ids.has(word));
    if (!isComplete) leaveAllOut(replay, earlier.filter(isShown), shownBy(base));
    applyEach(replay, earlier, apply);
    editor.load(base.content);
  }
  applyEach(replay, later, apply);
  const applied = commands.filter(({ at }) => !replay.skipped.has(at));
  if (applied.length === 0) return;
  const content = { ...editor.finish(), status: base?.content.status };
  if (base && documents.delete(base)) documents.add({ ...base, content });
  addDocuments(replay, applied, (at, index) => (index === 0 && !base ? content : emptyConfig(at)));
}

function volumesIn(list: ConfigDocument<'gluster-text' | 'gluster-xml'>): readonly GlusterVolumeInfo[] {
  return list.format === 'gluster-text' ? list.content.volumes : list.content;
}

function replayGluster(replay: Replay, all: readonly Command[]): void {
  const { documents, report } = replay;
  const lists = [...documents].filter((one) => one.format === 'gluster-text' || one.format === 'gluster-xml');
  const printed = groupBy(lists.flatMap(volumesIn), ({ name }) => name);
  const volumes: Volumes = new Map();
  const isPeer = (command: Command): boolean => readGlusterCommand(command).action === 'probe';
  const commands = all.filter((command) => !isPeer(command));
  const outdated = new Set<Located>();
  for (const [name, own] of groupBy(commands, (command) => readGlusterCommand(command).name)) {
    const copies = printed.get(name) ?? [];
    const base = copies.at(-1);
    if (!base) continue;
    const { earlier, later } = splitAround(own, base, new Set([name]));
    const current = copies.filter((one) => !isOutdated(one, base, earlier));
    for (const copy of copies.filter((one) => isOutdated(one, base, earlier))) {
      outdated.add(copy);
      reportOutdated(report, copy, base);
    }
    leaveAllOut(replay, earlier, shownBy(base));
    if (current.length > 1)
      leaveAllOut(replay, later, 'These commands were not imported, because several copies of the volume are given.');
    else volumes.set(name, base);
  }
  const loaded = new Set(volumes.values());
  applyEach(replay, commands, (command) => applyGlusterCommand(volumes, readGlusterCommand(command), report));
  for (const volume of loaded) if (volumes.get(volume.name) !== volume) outdated.add(volume);
  for (const list of lists) {
    const kept = volumesIn(list).filter((volume) => !outdated.has(volume));
    if (kept.length === volumesIn(list).length) continue;
    documents.delete(list);
    documents.add(
      list.format === 'gluster-xml'
        ? { ...list, content: kept }
        : { ...list, content: { ...list.content, volumes: kept } },
    );
  }
  const hosts = new Set(
    [...volumes.values(), ...[...printed.values()].flat()].flatMap(({ bricks, thinArbiter, peers }) =>
      [...bricks.map(({ host }) => host), thinArbiter?.host, ...(peers?.keys() ?? [])].flatMap(
        (host) => host?.split('.', 1) ?? [],
      ),
    ),
  );
  // A probed name may be an alias of a host with a brick, unless there is only one such host.
  const known = [...volumes.values(), ...[...printed.values()].flat().filter((one) => !outdated.has(one))];
  const [single] = new Set(known.flatMap(({ bricks }) => bricks.map(({ host }) => host))).size === 1 ? known : [];
  const detached = new Set(
    commands.map(readGlusterCommand).flatMap(({ action, name }) => (action === 'detach' ? name : [])),
  );
  for (const command of all.filter(isPeer)) {
    const { name } = readGlusterCommand(command);
    if (single && !detached.has(name)) keepPeer(single, { host: name, at: command.at });
    else if (!hosts.has(name.split('.', 1)[0] ?? ''))
      leaveOut(report, command, `${quoted(name)} holds no brick under this name, so this peer was not imported.`);
  }
  const created = [...volumes.values()].filter((volume) => !loaded.has(volume));
  const applied = commands.filter(({ at }) => !replay.skipped.has(at));
  addDocuments(replay, applied, (_, index) => (index === 0 ? created : []));
}

/**
 * Separates the commands that led to a printed configuration from those that follow it. Commands in another file, or further down, led
 * to it if one of them creates what it already has.
 */
function splitAround(
  commands: readonly Command[],
  { at }: Located,
  ids: ReadonlySet<string>,
): { readonly earlier: readonly Command[]; readonly later: readonly Command[] } {
  const isAbove = (command: Command): boolean => command.at.file === at.file && command.at.line < at.line;
  const later = commands.filter((command) => !isAbove(command));
  const isRemoval = ({ words }: Command): boolean => words.slice(0, 5).some((word) => /^(?:delete|remove)$/.test(word));
  const removal = later.findIndex((command) => command.at.file === at.file && isRemoval(command));
  const createsAgain = later
    .slice(0, removal < 0 ? undefined : removal)
    .some((command) => !command.words.includes('add') && ids.has(createdBy(command)[0] ?? ''));
  return createsAgain ? { earlier: commands, later: [] } : { earlier: commands.filter(isAbove), later };
}

/** True if a command lies between a printed configuration and a later one in the same file. */
function isOutdated({ at }: Located, base: Located, earlier: readonly Command[]): boolean {
  const last = earlier.at(-1)?.at;
  return at.file === base.at.file && last?.file === at.file && at.line < last.line && last.line < base.at.line;
}

function reportOutdated(report: Report, copy: Located, { at }: Located): void {
  leaveOut(
    report,
    copy,
    `This was not imported, because commands change it and ${formatSourceLocation(at)} shows the result.`,
  );
}

function shownBy({ at }: Located): string {
  return `These commands were not imported, because ${formatSourceLocation(at)} already shows their result.`;
}

function leaveAllOut({ report, skipped }: Replay, commands: readonly Command[], reason: string): void {
  for (const [index, command] of commands.entries()) {
    const isFirst = commands[index - 1]?.at.file !== command.at.file;
    if (!skipped.has(command.at)) leaveOut(report, command, reason, isFirst ? undefined : 'detail');
  }
}

/** A malformed command is listed, because its program would have refused it and changed nothing. */
function applyEach({ report, skipped }: Replay, commands: readonly Command[], apply: (command: Command) => void): void {
  for (const command of commands) {
    try {
      if (!skipped.has(command.at)) apply(command);
    } catch (error) {
      if (!(error instanceof ConfigError) || error instanceof ConfigLimitError) throw error;
      leaveOut(report, command, `This command was not applied. ${error.message}`);
    }
  }
}

/** Adds a document for each file and program. `contentOf` gives the first one the result of all commands. */
function addDocuments(
  { documents }: Replay,
  applied: readonly Command[],
  contentOf: (at: SourceLine, index: number) => ConfigDocument['content'],
): void {
  const groups = groupBy(applied, ({ at, program }) => `${program} ${at.file}`);
  for (const [index, [{ at, program }]] of [...groups.values()].entries()) {
    const format = COMMAND_FORMATS.get(program);
    documents.add({ format, path: at.file, host: undefined, at, content: contentOf(at, index) } as ConfigDocument);
  }
}
