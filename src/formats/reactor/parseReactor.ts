import { parse, TomlError } from 'smol-toml';
import type { SourceLine } from '#core/model/imported.ts';
import { readAgent, type Primitive } from '../pacemaker/pacemakerConfig.ts';
import {
  ConfigError,
  contentLines,
  leaveOut,
  lineAt,
  lineIndexer,
  quoted,
  type Located,
  type Report,
  type Section,
  type Setting,
} from '../config/source.ts';
import { assignmentsIn, splitWords } from '../config/splitWords.ts';

/** What drbd-reactor starts on the node where it promotes a DRBD resource. */
export interface Promoter extends Located {
  readonly resourceName: string;
  readonly start: readonly Primitive[];
  readonly preferredNodes: readonly string[];
  readonly settings: readonly Setting[];
}

type Table = Readonly<Record<string, unknown>>;

/**
 * Reads the promoters of a drbd-reactor configuration (drbd-reactor.promoter(5)).
 *
 * @throws ConfigError
 */
export function parseReactor(section: Section, report: Report): readonly Promoter[] {
  const text = section.lines.join('\n');
  const indexAt = lineIndexer(section);
  // The TOML parser gives no positions, so a key or a value is searched for near the start of its table.
  const find = (needle: string, from: number): number =>
    from + Math.max(0, text.slice(from, from + 20_000).indexOf(needle));
  const lineOf = (needle: string, from: number): SourceLine => lineAt(section, indexAt(find(needle, from)));
  const document = readToml(section, text);
  for (const name of Object.keys(document)) {
    if (!['promoter', 'snippets', 'log'].includes(name))
      leaveOut(report, { at: lineOf(name, 0) }, `${quoted(name)} was not imported.`);
  }
  let isInPromoter = false;
  for (const { text: line, markUsed } of contentLines(section)) {
    if (/^\[\[?[a-z]/.test(line)) isInPromoter = /^\[\[?promoter\b/.test(line);
    if (isInPromoter) markUsed();
  }
  let offset = 0;
  return listOf(document['promoter']).flatMap((plugin) =>
    Object.entries(tableOf(tableOf(plugin)['resources'])).map(([resourceName, table]) => {
      offset = find(resourceName, find('resources.', offset));
      const { start, 'preferred-nodes': preferred, ...rest } = tableOf(table);
      return {
        resourceName,
        at: lineOf('', offset),
        start: wordsOf(start).map((item) =>
          readItem(item, lineOf(item.slice(0, 40).split(/["'\\\n]/, 1)[0] ?? '', offset)),
        ),
        preferredNodes: wordsOf(preferred),
        settings: Object.entries(rest).map(([name, value]) => ({
          name,
          value: typeof value === 'string' || typeof value === 'boolean' ? String(value) : '',
          at: lineOf(name, offset),
        })),
      };
    }),
  );
}

function readToml(section: Section, text: string): Table {
  try {
    return parse(text, { maxDepth: 64 });
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    throw new ConfigError(lineAt(section, error.line - 1), `${error.message.split('\n', 1)[0]}.`);
  }
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : value === undefined ? [] : [value];
}

function wordsOf(value: unknown): string[] {
  return listOf(value).filter((entry) => typeof entry === 'string');
}

function tableOf(value: unknown): Table {
  return typeof value === 'object' && value !== null ? (value as Table) : {};
}

/** An item is a systemd unit, or an OCF agent with an id and parameters. */
function readItem(item: string, at: SourceLine): Primitive {
  const [first = '', id = first, ...rest] = splitWords(item, at);
  const base = { form: 'primitive' as const, at, meta: [], operations: [] };
  if (!first.startsWith('ocf:')) {
    return { ...base, id: first.replace(/\.service$/, ''), agent: readAgent(`systemd:${first}`, at), parameters: [] };
  }
  const parameters = assignmentsIn(rest, at).map((setting) => ({
    ...setting,
    value: setting.value.replaceAll('%%', '%'),
  }));
  return { ...base, id, agent: readAgent(first, at), parameters };
}
