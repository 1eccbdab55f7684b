import type { SourceLine } from '#core/model/imported.ts';
import { quoted, type Located, type Report, type Setting } from '../config/source.ts';
import {
  isYes,
  type Agent,
  type Cib,
  type CibCollection,
  type CibConstraint,
  type CibLevel,
  type CibLocation,
  type CibNode,
  type CibOperation,
  type CibPrimitive,
  type CibStatus,
  type Expression,
  type OtherStatement,
} from './cib.ts';
import { OCF_AGENTS } from './knownAgents.ts';
import type { StatusFaults } from './statusFaults.ts';

// What the parsers of the CIB, crmsh and pcs produce: a `Cib` in which every statement and setting has its line.

type Parsed<T, Own = unknown> = Omit<T, 'at' | keyof Own> & Located & Own;

export type Operation = Parsed<CibOperation, { readonly settings: Setting[] }>;
export type Primitive = Parsed<
  CibPrimitive,
  { readonly parameters: Setting[]; readonly meta: Setting[]; readonly operations: Operation[] }
>;
export type Collection = Parsed<CibCollection, { readonly memberIds: string[]; readonly meta: Setting[] }>;
export type ClusterResource = Primitive | Collection;
export type ClusterNode = Parsed<CibNode, { readonly attributes: Setting[]; readonly utilization: Setting[] }>;
/** The `id` of a constraint is empty if the text does not show it. */
export type Location = Parsed<CibLocation>;
export type Constraint = Parsed<CibConstraint>;
export type FencingLevel = Parsed<CibLevel>;
export type ParsedOtherStatement = Parsed<OtherStatement>;

export interface Status extends CibStatus, Located {
  /** An orphan still runs, although it was deleted from the configuration. */
  readonly running: (CibStatus['running'][number] &
    Located & { readonly isFence?: boolean; readonly isOrphan?: boolean })[];
  readonly attributes: (Setting & { readonly node: string })[];
  /** The nodes that were not online. */
  readonly offline: (Located & { readonly name: string; readonly state: 'offline' | 'unclean' | 'pending' })[];
  readonly faults: StatusFaults;
  /** Set if another status shows where the resources run. The faults are past if that one is a later status from the same host. */
  readonly use?: 'faults' | 'past-faults';
}

export interface PacemakerConfig extends Cib, Located {
  readonly nodes: ClusterNode[];
  readonly properties: Setting[];
  readonly resourceDefaults: Setting[];
  readonly operationDefaults: Setting[];
  readonly resources: ClusterResource[];
  readonly locations: Location[];
  readonly constraints: Constraint[];
  readonly levels: FencingLevel[];
  readonly others: ParsedOtherStatement[];
  status?: Status | undefined;
  /** True if the input is commands that name only some nodes, such as `pcs node standby`. */
  mayLackNodes?: boolean;
  /** The nodes on which a status shows resources. They are used only if no file lists the nodes. */
  mentionedNodes?: readonly (Located & { readonly name: string })[];
  /** The resources whose agent, which is the value, pcs did not find when it created them. */
  missingAgents?: Setting[];
}

export function emptyConfig(at: SourceLine): PacemakerConfig {
  return {
    at,
    nodes: [],
    properties: [],
    resourceDefaults: [],
    operationDefaults: [],
    resources: [],
    locations: [],
    constraints: [],
    levels: [],
    others: [],
  };
}

export function clusterNode(name: string, at: SourceLine, id?: string): ClusterNode {
  return { name, id, at, attributes: [], utilization: [] };
}

/** Reads `ocf:heartbeat:IPaddr2`, `systemd:nginx` or a short name such as `IPaddr2`, which the tools look up among the installed agents. */
export function readAgent(text: string, at: SourceLine, report?: Report): Agent {
  const parts = text.replace('::', ':').split(':');
  const [standard = '', ...rest] = parts;
  if (rest.length > 0 && standard !== 'ocf') return { standard, provider: undefined, type: rest.join(':') };
  const type = parts.at(-1) ?? '';
  if (rest.length > 1) return { standard, provider: rest[0], type };
  const known = OCF_AGENTS.get(type.toLowerCase());
  if (!known)
    report?.(
      at,
      `The agent ${quoted(type)} has no provider, so ocf:heartbeat was assumed. Check that it is there.`,
      'note',
    );
  return known?.agent ?? { standard: 'ocf', provider: 'heartbeat', type };
}

export function isTrue(setting: Setting | undefined): boolean {
  return isYes(setting?.value);
}

const COMPARISON = /^(?:(string|integer|number|version):)?(eq|ne|lt|lte|gt|gte)$/;

/** Reads the words of a test of a node attribute, as crmsh and pcs write it. Undefined for any other condition, such as a date. */
export function readExpression(words: readonly string[]): Expression | undefined {
  const [first = '', second = '', ...rest] = words;
  if (/^(?:not_)?defined$/.test(first)) return words.length === 2 ? { attribute: second, operation: first } : undefined;
  const [, prefix, operation] = COMPARISON.exec(second) ?? [];
  const type =
    prefix ??
    (rest.length === 2 && /^(?:string|integer|number|version)$/.test(rest[0] ?? '') ? rest.shift() : undefined);
  return operation === undefined || first === 'date' || rest.length !== 1
    ? undefined
    : { attribute: first, operation, value: rest[0], type };
}

/** Parses a rule whose tests are all joined by `and`, or all by `or`. Undefined for any other rule. */
export function readRule(words: readonly string[]): Location['rule'] {
  const isOr = words.includes('or');
  const parts: string[][] = [[]];
  for (const word of words) {
    if (word === (isOr ? 'or' : 'and')) parts.push([]);
    else parts.at(-1)?.push(word);
  }
  const expressions = parts.flatMap((part) => readExpression(part) ?? []);
  return expressions.length === parts.length ? { isOr, expressions } : undefined;
}

/** The nodes that a location constraint matches: some nodes, all nodes `except` some, or nodes whose `attributes` pass a rule. */
export function matchOf({ node, rule }: CibLocation): {
  readonly match: 'nodes' | 'except' | 'attributes';
  readonly names: readonly string[];
} {
  if (!rule) return { match: 'nodes', names: [node ?? ''] };
  const { isOr, expressions } = rule;
  const allAre = (wanted: string): boolean =>
    expressions.length > 0 &&
    expressions.every(({ attribute, operation }) => attribute === '#uname' && operation === wanted);
  const names = expressions.map(({ value = '' }) => value);
  if (allAre('eq') && (isOr || names.length === 1)) return { match: 'nodes', names };
  if (allAre('ne') && (!isOr || names.length === 1)) return { match: 'except', names };
  return { match: 'attributes', names: expressions.map(({ attribute }) => attribute) };
}

/** Matches the settings that decide where a resource runs. If such a setting depends on a rule, the placement is uncertain. */
export const PLACEMENT_SETTING =
  /^(?:(?:default[-_])?resource[-_]stickiness|target[-_]role|is[-_]managed|maintenance(?:-mode)?|priority|standby|symmetric[-_]cluster|(?:clone|promoted|master)[-_](?:node[-_])?max|no[-_]quorum[-_]policy|placement-strategy|stop-all-resources)$/;

/** Matches the operation settings that are attributes of the `op` element. Other settings are passed to the agent. */
export const OPERATION_SETTING =
  /^(?:interval|timeout|role|on-fail|enabled|start-delay|interval-origin|record-pending|requires|description)$/;

/** Builds an operation from the settings that crmsh or pcs lists after its name. */
export function operationOf(name: string, settings: readonly Setting[], at: SourceLine): Operation {
  const given = settings.filter((one) => !/^\$?id$/.test(one.name));
  return {
    name,
    at,
    settings: given.filter((one) => OPERATION_SETTING.test(one.name)),
    parameters: given.filter((one) => !OPERATION_SETTING.test(one.name)),
  };
}
