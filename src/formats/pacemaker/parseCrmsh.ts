import type { SourceLine } from '../../core/model/imported.ts';
import {
  ConfigError,
  contentLines,
  lineAt,
  quoted,
  type Report,
  type Section,
  type Setting,
} from '../config/source.ts';
import { assignmentsIn, splitWords } from '../config/splitWords.ts';
import {
  emptyConfig,
  INFINITY,
  isPromotedRole,
  matchOfRule,
  readAgent,
  readScore,
  type Constraint,
  type PacemakerConfig,
  type Primitive,
  type ResourceSet,
} from './pacemakerConfig.ts';

interface Statement {
  readonly keyword: string;
  readonly words: string[];
  readonly at: SourceLine;
}

const CLAUSE = /^(?:params|meta|op|operations|op_params|op_meta|utilization|attributes|rule)$/;
/** Commands of the interactive shell that define nothing. */
const IGNORED = /^(?:configure|commit|verify|show|end|exit|quit|bye|up|cd)$/;
const NOT_IMPORTED = /^(?:bundle|tag|role|acl_target|acl_group|user|alert|rsc_ticket|op_defaults|monitor|xml|schema)$/;

/**
 * Reads the output of `crm configure show`.
 *
 * @throws ConfigError
 */
export function parseCrmsh(section: Section, report: Report): PacemakerConfig {
  const config = emptyConfig(lineAt(section, 0));
  const statements = statementsOf(section);
  const bundled = new Set(
    statements.flatMap(({ keyword, words }) =>
      keyword === 'bundle' && words.includes('primitive') ? [words[words.indexOf('primitive') + 1]] : [],
    ),
  );
  const templates = new Map<string, Primitive>();
  for (const statement of statements.filter(({ keyword }) => keyword === 'rsc_template')) {
    const template = readPrimitive(statement, new Map(), report);
    templates.set(template.id, template);
  }
  for (const statement of statements) {
    const { keyword, words, at } = statement;
    if (keyword === 'primitive' && bundled.has(words[0])) continue;
    if (keyword === 'primitive') config.resources.push(readPrimitive(statement, templates, report));
    else if (keyword === 'node') readNode(statement, config, report);
    else if (/^(?:group|clone|ms|master)$/.test(keyword)) readCollection(statement, config);
    else if (keyword === 'location') readLocation(statement, config, report);
    else if (/^(?:col+ocation|order)$/.test(keyword)) config.constraints.push(readConstraint(statement));
    else if (keyword === 'property' || keyword === 'rsc_defaults') {
      const list = keyword === 'property' ? config.properties : config.resourceDefaults;
      for (const setting of settingsIn(words, at, report)) list.push(setting);
    } else if (NOT_IMPORTED.test(keyword)) {
      report(at, `The ${quoted(keyword)} statement was not imported.`);
      if (keyword === 'bundle')
        config.resources.push({ form: 'group', id: words[0] ?? '', at, meta: [], memberIds: [] });
    } else if (!/^(?:rsc_template|fencing_topology)$/.test(keyword) && !IGNORED.test(keyword)) {
      throw new ConfigError(at, `${quoted(keyword)} is not a statement of crm configure.`);
    }
  }
  for (const statement of statements)
    if (statement.keyword === 'fencing_topology') readTopology(statement, config, report);
  return config;
}

function statementsOf(section: Section): readonly Statement[] {
  const statements: Statement[] = [];
  for (const { text, at } of contentLines(section, { join: true })) {
    const [keyword = '', ...words] = text.startsWith('xml ')
      ? ['xml']
      : splitWords(text.replace(/^crm configure /, ''), at);
    const last = statements.at(-1);
    // Mail and wikis lose the backslashes that continue a line.
    if (last && (CLAUSE.test(keyword) || keyword.includes('=')))
      for (const word of [keyword, ...words]) last.words.push(word);
    else statements.push({ keyword, words, at });
  }
  return statements;
}

/** The words before the first clause, and each clause with its keyword. */
function clausesOf(words: readonly string[]): { readonly head: string[]; readonly clauses: readonly string[][] } {
  const parts: string[][] = [[]];
  for (const word of words) {
    if (CLAUSE.test(word) && word !== 'rule' && parts[0]?.length !== 0) parts.push([]);
    parts.at(-1)?.push(word);
  }
  return { head: parts[0] ?? [], clauses: parts.slice(1) };
}

function settingsIn(words: readonly string[], at: SourceLine, report: Report): Setting[] {
  if (!words.includes('rule')) return assignmentsIn(words, at).filter(({ name }) => !name.startsWith('$id'));
  report(at, 'Settings that depend on a rule were not imported.');
  return [];
}

function readNode({ words, at }: Statement, config: PacemakerConfig, report: Report): void {
  const { head, clauses } = clausesOf(words);
  const [name, type] = (head.find((word) => !word.endsWith(':') && !word.includes('=')) ?? '').split(':');
  if (!name) throw new ConfigError(at, 'The node has no name.');
  const id = /^\$id=(.+)$|^(.+):$/.exec(head[0] ?? '');
  if (type === 'remote') report(at, 'Pacemaker Remote nodes are not supported. This one was not imported.');
  else config.nodes.push({ name, id: id?.[1] ?? id?.[2], at });
  if (clauses.length > 0) report(at, 'Node attributes were not imported.');
}

function readPrimitive({ words, at }: Statement, templates: ReadonlyMap<string, Primitive>, report: Report): Primitive {
  const { head, clauses } = clausesOf(words);
  const [id, agent, ...implicit] = head;
  if (id === undefined || agent === undefined) throw new ConfigError(at, 'A primitive requires an id and an agent.');
  const template = templates.get(agent.slice(1));
  if (agent.startsWith('@') && !template) throw new ConfigError(at, `The template ${quoted(agent)} is not defined.`);
  const base = agent.startsWith('@') ? template : undefined;
  const settings = (keyword: string): Setting[] =>
    clauses.toReversed().flatMap((clause) => (clause[0] === keyword ? settingsIn(clause, at, report) : []));
  const inherited = <T>(list: readonly T[] = []): T[] => list.slice(0, MAX_INHERITED);
  return {
    form: 'primitive',
    id,
    at,
    agent: base?.agent ?? readAgent(agent),
    parameters: [
      ...inherited(base?.parameters),
      ...settingsIn(implicit, at, report).filter(({ name }) => name !== 'description'),
      ...settings('params'),
    ],
    meta: [...inherited(base?.meta), ...settings('meta')],
    operations: [
      ...inherited(base?.operations),
      ...clauses.flatMap(([keyword, name = '', ...rest]) =>
        keyword === 'op' ? [{ name, at, settings: assignmentsIn(rest, at) }] : [],
      ),
    ],
  };
}

/** More than a design can hold. */
const MAX_INHERITED = 200;

function readCollection({ keyword, words, at }: Statement, config: PacemakerConfig): void {
  const { head, clauses } = clausesOf(words);
  const [id, ...memberIds] = head.filter((word) => !word.includes('='));
  if (id === undefined || memberIds.length === 0)
    throw new ConfigError(at, `${quoted(keyword)} requires an id and a resource.`);
  const meta = clauses.flatMap((clause) => (clause[0] === 'meta' ? assignmentsIn(clause, at) : []));
  const promotable = keyword === 'ms' || keyword === 'master' ? [{ name: 'promotable', value: 'true', at }] : [];
  config.resources.push({
    form: keyword === 'group' ? 'group' : 'clone',
    id,
    at,
    memberIds,
    meta: [...promotable, ...meta],
  });
}

function readLocation({ words, at }: Statement, config: PacemakerConfig, report: Report): void {
  const start = words.findIndex((word, index) => index > 1 && (word === 'rule' || word.endsWith(':')));
  if (start < 0) throw new ConfigError(at, 'A location constraint requires a score and a node, or a rule.');
  const head = words.slice(1, start);
  if (head[0]?.startsWith('/')) {
    report(at, 'A location constraint for a pattern of resources was not imported.');
    return;
  }
  const rules: string[][] = [];
  for (const word of words.slice(start)) {
    if (word === 'rule' || rules.length === 0) rules.push([]);
    rules.at(-1)?.push(word);
  }
  for (const rule of rules.slice(0, MAX_INHERITED)) {
    const scoreAt = rule.findIndex((word) => word.endsWith(':'));
    const rest = rule.slice(Math.max(scoreAt, 0) + 1).filter((word) => !/^\$?(?:role|id)=/.test(word));
    const expressions = rest
      .join('\n')
      .split(/\n(?:and|or)\n/)
      .map((expression) => expression.split('\n'));
    const location = {
      at,
      score: scoreAt < 0 ? INFINITY : readScore(rule[scoreAt]?.slice(0, -1) ?? ''),
      isForPromoted: isPromotedRole([...head, ...rule].findLast((word) => /^\$?role=/.test(word))?.split('=')[1]),
      ...(rule[0] === 'rule'
        ? matchOfRule(expressions, rest.includes('or'))
        : { match: 'nodes' as const, names: rest.slice(0, 1) }),
    };
    for (const resourceId of head) if (!/[={}]/.test(resourceId)) config.locations.push({ ...location, resourceId });
  }
}

function readConstraint({ keyword, words, at }: Statement): Constraint {
  const type = keyword === 'order' ? 'order' : 'colocation';
  const score = words[1]?.endsWith(':') ? words[1].slice(0, -1) : undefined;
  const tokens = words.slice(score === undefined ? 1 : 2).flatMap((word) => word.split(/([()[\]])/).filter(Boolean));
  const sets: ResourceSet[] = [];
  let open: ResourceSet['members'][number][] | undefined;
  for (const token of tokens.filter((word) => !word.includes('='))) {
    const [id = '', qualifier] = token.split(':');
    if (token === '(' || token === '[') sets.push({ members: (open = []), isSequential: false });
    else if (token === ')' || token === ']') open = undefined;
    else if (open) open.push({ id, qualifier });
    else sets.push({ members: [{ id, qualifier }], isSequential: true });
  }
  if (sets.length === 0) throw new ConfigError(at, `The ${type} constraint names no resources.`);
  // In an order of two, the second resource takes the action of the first.
  const [first, second] = sets.length === 2 && type === 'order' ? sets.map(({ members }) => members[0]) : [];
  if (second && sets[1]?.isSequential) {
    sets[1] = { members: [{ ...second, qualifier: second.qualifier ?? first?.qualifier }], isSequential: true };
  }
  return { type, at, sets, score: score === undefined ? INFINITY : readScore(score) };
}

function readTopology({ words, at }: Statement, config: PacemakerConfig, report: Report): void {
  let targets = config.nodes.slice(0, MAX_INHERITED).map(({ name }) => name);
  let index = 0;
  for (const word of words) {
    if (/^(?:attr|pattern):/.test(word)) {
      report(at, 'Fencing levels for a pattern or a node attribute were not imported.');
      targets = [];
    } else if (word.endsWith(':')) [targets, index] = [[word.slice(0, -1)], 0];
    else {
      index += 1;
      for (const target of targets) config.levels.push({ target, index, deviceIds: word.split(','), at });
    }
  }
}
