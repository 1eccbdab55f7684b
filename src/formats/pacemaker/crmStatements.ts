import type { SourceLine } from '#core/model/imported.ts';
import {
  ConfigError,
  contentLines,
  leaveOut,
  quoted,
  type Report,
  type Section,
  type Setting,
} from '../config/source.ts';
import { assignmentsIn, splitWords } from '../config/splitWords.ts';
import { INFINITY, isNo, readScore, singleSet, lastOptionValue, type ResourceSet } from './cib.ts';
import {
  clusterNode,
  operationOf,
  PLACEMENT_SETTING,
  readAgent,
  readRule,
  type Constraint,
  type ParsedOtherStatement,
  type PacemakerConfig,
  type Primitive,
} from './pacemakerConfig.ts';

export interface CrmStatement {
  readonly keyword: string;
  readonly words: string[];
  readonly at: SourceLine;
}

const CLAUSE = /^(?:params|meta|op|operations|op_params|op_meta|utilization|attributes|rule)$/;
/** Commands of the interactive shell that define nothing. */
const IGNORED = /^(?:configure|commit|verify|show|schema|end|exit|quit|bye|up|cd)$/;
/** The statements that are kept as text, with their section in the CIB. */
const OTHERS: ReadonlyMap<string, string> = new Map([
  ...['bundle', 'monitor', 'xml'].map((keyword) => [keyword, 'resources'] as const),
  ...['role', 'acl_target', 'acl_group', 'user'].map((keyword) => [keyword, 'acls'] as const),
  ['tag', 'tags'],
  ['alert', 'alerts'],
  ['rsc_ticket', 'constraints'],
]);

/** The definitions that later statements can refer to. */
export interface CrmDefinitions {
  readonly tags: Set<string | undefined>;
  readonly templates: Map<string, Primitive>;
}

/**
 * Adds statements of `crm configure` to a configuration.
 *
 * @throws ConfigError
 */
export function readCrmStatements(
  statements: readonly CrmStatement[],
  config: PacemakerConfig,
  { tags, templates }: CrmDefinitions,
  report: Report,
): PacemakerConfig {
  const bundled = new Set(
    statements.flatMap(({ keyword, words }) =>
      keyword === 'bundle' && words.includes('primitive') ? [words[words.indexOf('primitive') + 1]] : [],
    ),
  );
  for (const { keyword, words } of statements)
    if (/^(?:tag|rsc_template)$/.test(keyword)) tags.add(words[0]?.replace(/:$/, ''));
  for (const statement of statements.filter(({ keyword }) => keyword === 'rsc_template')) {
    const template = readPrimitive(statement, new Map(), config, report);
    templates.set(template.id, template);
  }
  for (const statement of statements) {
    const { keyword, words, at } = statement;
    if (keyword === 'primitive' && bundled.has(words[0]))
      leaveOut(report, statement, 'Bundles are not supported, so the resource in this one was not imported.');
    else if (keyword === 'primitive') config.resources.push(readPrimitive(statement, templates, config, report));
    else if (keyword === 'node') readNode(statement, config);
    else if (/^(?:group|clone|ms|master)$/.test(keyword)) readCollection(statement, config);
    else if (
      /^(?:location|col+ocation|order)$/.test(keyword) &&
      words.slice(1).some((word) => tags.has(word.split(':', 1)[0]))
    )
      keep(statement, { kind: 'constraint on a tag or template', section: 'constraints', resourceIds: ['*'] }, config);
    else if (keyword === 'location') readLocation(statement, config);
    else if (/^(?:col+ocation|order)$/.test(keyword)) config.constraints.push(readConstraint(statement));
    else if (/^(?:property|rsc_defaults|op_defaults)$/.test(keyword)) {
      const list =
        keyword === 'property'
          ? config.properties
          : keyword === 'rsc_defaults'
            ? config.resourceDefaults
            : config.operationDefaults;
      for (const setting of settingsIn(words, at, { section: keyword.replace('property', 'crm_config') }, config))
        list.push(setting);
    } else if (OTHERS.has(keyword)) {
      const kind = keyword === 'rsc_ticket' ? 'ticket constraint' : keyword.replace('_', ' ');
      keep(statement, { kind, section: OTHERS.get(keyword) ?? '', resourceIds: affectedBy(statement) }, config);
    } else if (!/^(?:rsc_template|fencing_topology)$/.test(keyword) && !IGNORED.test(keyword)) {
      throw new ConfigError(at, `${quoted(keyword)} is not a statement of crm configure.`);
    }
  }
  for (const statement of statements) if (statement.keyword === 'fencing_topology') readTopology(statement, config);
  return config;
}

/**
 * Splits the output of `crm configure show`, or a file for `crm`, into statements. Each is later read or refused.
 *
 * @throws ConfigError
 */
export function splitCrmStatements(section: Section): readonly CrmStatement[] {
  const statements: CrmStatement[] = [];
  for (const { text, at, markUsed } of contentLines(section, { join: true })) {
    markUsed();
    const [keyword = '', ...words] = text.startsWith('xml ')
      ? ['xml', /\bid="([^"]*)"/.exec(text)?.[1] ?? '', text.slice(4)]
      : splitWords(text, at);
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

function affectedBy({ keyword, words }: CrmStatement): readonly string[] {
  if (keyword === 'rsc_ticket') return words.slice(2).map((word) => word.split(':', 1)[0] ?? '');
  return keyword === 'xml' ? ['*'] : keyword === 'bundle' ? words.slice(0, 1) : [];
}

function keep(
  { keyword, words, at }: CrmStatement,
  what: Omit<ParsedOtherStatement, 'id' | 'at'>,
  config: PacemakerConfig,
): void {
  config.others.push({ id: words[0]?.replace(/:$/, '') ?? '', ...what, text: [keyword, ...words].join(' '), at });
}

function settingsIn(
  words: readonly string[],
  at: SourceLine,
  owner: Pick<ParsedOtherStatement, 'section' | 'ownerId'>,
  config: PacemakerConfig,
): Setting[] {
  const settings = assignmentsIn(words, at).filter(({ name }) => !name.startsWith('$id'));
  if (!words.includes('rule')) return settings;
  const decides = owner.section === 'node' || settings.some(({ name }) => PLACEMENT_SETTING.test(name));
  const affected = owner.section === 'resource' ? (owner.ownerId ?? '') : '*';
  config.others.push({
    id: '',
    kind: 'set of settings with a rule',
    ...owner,
    resourceIds: decides ? [affected] : [],
    text: words.join(' '),
    at,
  });
  return [];
}

/** Reads the settings of all clauses with a keyword. In crmsh the first clause wins, so it is returned last, where it overrides the rest. */
function clauseReader(
  { words, at }: CrmStatement,
  owner: Pick<ParsedOtherStatement, 'section' | 'ownerId'>,
  config: PacemakerConfig,
): (keyword: string) => Setting[] {
  const clauses = clausesOf(words).clauses.toReversed();
  return (keyword) => clauses.flatMap((clause) => (clause[0] === keyword ? settingsIn(clause, at, owner, config) : []));
}

function readNode(statement: CrmStatement, config: PacemakerConfig): void {
  const { words, at } = statement;
  const { head } = clausesOf(words);
  const [name, type] = (head.find((word) => !word.endsWith(':') && !word.includes('=')) ?? '').split(':');
  if (!name) throw new ConfigError(at, 'The node has no name.');
  const id = /^\$id=(.+)$|^(.+):$/.exec(head[0] ?? '');
  if (type === 'remote') {
    keep(statement, { kind: 'Pacemaker Remote node', section: 'nodes', resourceIds: [] }, config);
    return;
  }
  const settings = clauseReader(statement, { section: 'node', ownerId: name }, config);
  config.nodes.push({
    ...clusterNode(name, at, id?.[1] ?? id?.[2]),
    attributes: settings('attributes'),
    utilization: settings('utilization'),
  });
}

function readPrimitive(
  statement: CrmStatement,
  templates: ReadonlyMap<string, Primitive>,
  config: PacemakerConfig,
  report: Report,
): Primitive {
  const { words, at } = statement;
  const { head, clauses } = clausesOf(words);
  const [id, agent, ...implicit] = head;
  if (id === undefined || agent === undefined) throw new ConfigError(at, 'A primitive requires an id and an agent.');
  const template = templates.get(agent.slice(1));
  if (agent.startsWith('@') && !template) throw new ConfigError(at, `The template ${quoted(agent)} is not defined.`);
  const base = agent.startsWith('@') ? template : undefined;
  const owner = { section: 'resource', ownerId: id };
  const settings = clauseReader(statement, owner, config);
  const operations: string[][] = [];
  for (const [keyword, ...rest] of clauses) {
    if (keyword === 'op') operations.push(rest);
    else if (keyword === 'op_params' || keyword === 'op_meta') for (const word of rest) operations.at(-1)?.push(word);
  }
  const inherited = <T>(list: readonly T[] = []): T[] => list.slice(0, MAX_INHERITED);
  return {
    form: 'primitive',
    id,
    at,
    agent: base?.agent ?? readAgent(agent, at, report),
    parameters: [
      ...inherited(base?.parameters),
      ...settingsIn(implicit, at, owner, config).filter(({ name }) => name !== 'description'),
      ...settings('params'),
    ],
    meta: [...inherited(base?.meta), ...settings('meta')],
    utilization: [...inherited(base?.utilization), ...settings('utilization')],
    operations: [
      ...inherited(base?.operations),
      ...operations.map(([name = '', ...rest]) => operationOf(name, assignmentsIn(rest, at), at)),
    ],
  };
}

/** Caps the lists that a statement inherits, such as the default nodes of a fencing topology. It is more than a design can hold. */
const MAX_INHERITED = 200;

function readCollection(statement: CrmStatement, config: PacemakerConfig): void {
  const { keyword, words, at } = statement;
  const { head } = clausesOf(words);
  const [id, ...memberIds] = head.filter((word) => !word.includes('='));
  if (id === undefined || memberIds.length === 0)
    throw new ConfigError(at, `${quoted(keyword)} requires an id and a resource.`);
  const settings = clauseReader(statement, { section: 'resource', ownerId: id }, config);
  const promotable = keyword === 'ms' || keyword === 'master' ? [{ name: 'promotable', value: 'true', at }] : [];
  config.resources.push({
    form: keyword === 'group' ? 'group' : 'clone',
    id,
    at,
    memberIds,
    meta: [...promotable, ...settings('meta')],
    parameters: settings('params'),
  });
}

function readLocation(statement: CrmStatement, config: PacemakerConfig): void {
  const { words, at } = statement;
  const start = words.findIndex((word, index) => index > 1 && (word === 'rule' || word.endsWith(':')));
  if (start < 0) throw new ConfigError(at, 'A location constraint requires a score and a node, or a rule.');
  const head = words.slice(1, start);
  const ids = head[0]?.startsWith('/') ? ['*'] : head.filter((word) => !/[={}]/.test(word));
  const rules: string[][] = [];
  for (const word of words.slice(start)) {
    if (word === 'rule' || rules.length === 0) rules.push([]);
    rules.at(-1)?.push(word);
  }
  const found = rules.slice(0, MAX_INHERITED).map((rule) => {
    const scoreAt = rule.findIndex((word) => word.endsWith(':'));
    const score = rule[scoreAt]?.slice(0, -1) ?? 'inf';
    const rest = rule
      .slice(Math.max(scoreAt, 0) + 1)
      .filter((word) => !/^\$?(?:role|id|resource-discovery)=/.test(word));
    const settings = assignmentsIn([...head, ...rule], at);
    return {
      id: words[0] ?? '',
      at,
      score: readScore(score),
      scoreAttribute: /^[+-]?(?:\d+|inf(?:inity)?|mandatory)$/i.test(score) ? undefined : score,
      role: lastOptionValue(settings, 'role', '$role'),
      options: settings.filter(({ name }) => name === 'resource-discovery'),
      ...(rule[0] === 'rule' ? { rule: readRule(rest) } : { node: rest[0] ?? '' }),
    };
  });
  if (ids.includes('*') || rules.length > MAX_INHERITED || found.some((one) => 'rule' in one && !one.rule)) {
    const kind = ids.includes('*')
      ? 'location constraint for a pattern'
      : 'location rule with a date or nested conditions';
    keep(statement, { kind, section: 'constraints', resourceIds: ids }, config);
  } else for (const resourceId of ids) for (const one of found) config.locations.push({ ...one, resourceId });
}

function readConstraint({ keyword, words, at }: CrmStatement): Constraint {
  const type = keyword === 'order' ? 'order' : 'colocation';
  const score = words[1]?.endsWith(':') ? words[1].slice(0, -1) : undefined;
  const tokens = words.slice(score === undefined ? 1 : 2).flatMap((word) => word.split(/([()[\]])/).filter(Boolean));
  const sets = readSets(tokens, at);
  if (sets.length === 0) throw new ConfigError(at, `The ${type} constraint names no resources.`);
  const [first, second, third] = tokens.some((token) => /^[([]$/.test(token))
    ? []
    : sets.flatMap(({ members }) => members);
  return {
    id: words[0] ?? '',
    type,
    at,
    score: score === undefined ? INFINITY : readScore(score),
    // In an order constraint between two resources, the second defaults to the action of the first.
    sets:
      first && second && !third
        ? [
            singleSet(first.id, first.qualifier),
            singleSet(second.id, second.qualifier ?? (type === 'order' ? first.qualifier : undefined)),
          ]
        : sets,
    options: [
      ...assignmentsIn(tokens, at).filter(({ name }) => /^(?:symmetrical|node-attribute|influence)$/.test(name)),
      ...(score?.toLowerCase() === 'serialize' ? [{ name: 'kind', value: 'Serialize' }] : []),
    ],
  };
}

/** Neighbors with the same role or action form one set. Parentheses make it unordered, and brackets require only one member. */
function readSets(tokens: readonly string[], at: SourceLine): ResourceSet[] {
  const runs: {
    readonly bracket: string;
    readonly members: ResourceSet['members'][number][];
    readonly words: string[];
  }[] = [];
  let [bracket, isOpen] = ['', false];
  for (const token of tokens) {
    const [id = '', written] = token.split(':');
    const qualifier = written?.replace(/^(?:start|stop|promote|demote)$/i, (action) => action.toLowerCase());
    if (/^[()[\]]$/.test(token)) [bracket, isOpen] = [/[([]/.test(token) ? token : '', false];
    else if (token.includes('=')) runs.at(-1)?.words.push(token);
    else {
      if (!isOpen || runs.at(-1)?.members[0]?.qualifier !== qualifier) runs.push({ bracket, members: [], words: [] });
      runs.at(-1)?.members.push({ id, qualifier });
      isOpen = true;
    }
  }
  return runs.map(({ bracket: opened, members, words }) => {
    const settings = assignmentsIn(words, at);
    const requiresAll = !isNo(lastOptionValue(settings, 'require-all') ?? String(opened !== '['));
    return {
      members,
      isSequential: !isNo(lastOptionValue(settings, 'sequential') ?? String(opened === '')),
      options: requiresAll ? [] : [{ name: 'require-all', value: 'false' }],
    };
  });
}

function readTopology(statement: CrmStatement, config: PacemakerConfig): void {
  const { words, at } = statement;
  let targets = config.nodes.slice(0, MAX_INHERITED).map(({ name }) => name);
  let index = 0;
  if (words.some((word) => /^(?:attr|pattern):/.test(word)))
    keep(statement, { kind: 'fencing level', section: 'fencing-topology', resourceIds: [] }, config);
  for (const word of words) {
    if (/^(?:attr|pattern):/.test(word)) targets = [];
    else if (word.endsWith(':')) [targets, index] = [[word.slice(0, -1)], 0];
    else {
      index += 1;
      for (const target of targets) config.levels.push({ target, index, deviceIds: word.split(','), at });
    }
  }
}
