import type { Option } from '#core/model/optionList.ts';

// A Pacemaker configuration as plain data. The parsers produce it, a design stores it, and the scheduler and the printer read it.

export const INFINITY = 1_000_000;

export interface Statement {
  readonly id: string;
  /** Where it was imported from. */
  readonly at?: { readonly file: string; readonly line: number } | undefined;
  /** The statement's position among the generated constraints. */
  readonly rank?: number | undefined;
  /** The elements that it is generated from. */
  readonly elementIds?: readonly string[] | undefined;
}

export interface Agent {
  /** The resource class: `ocf`, `systemd`, `lsb`, `stonith` and so on. */
  readonly standard: string;
  readonly provider?: string | undefined;
  readonly type: string;
}

export interface CibNode extends Omit<Statement, 'id'> {
  readonly id?: string | undefined;
  readonly name: string;
  readonly attributes: readonly Option[];
  readonly utilization: readonly Option[];
}

export interface CibOperation {
  readonly name: string;
  /** The operation's settings: `interval`, `timeout`, `role` and so on. */
  readonly settings: readonly Option[];
  /** Parameters for the agent, such as `OCF_CHECK_LEVEL`. */
  readonly parameters?: readonly Option[] | undefined;
}

export interface CibPrimitive extends Statement {
  readonly form: 'primitive';
  readonly agent: Agent;
  readonly parameters: readonly Option[];
  readonly meta: readonly Option[];
  readonly utilization?: readonly Option[] | undefined;
  readonly operations: readonly CibOperation[];
}

/** A group or a clone. A master of Pacemaker 1.1 is a clone with `promotable=true`. */
export interface CibCollection extends Statement {
  readonly form: 'group' | 'clone';
  readonly memberIds: readonly string[];
  readonly meta: readonly Option[];
  /** Parameters that its members inherit. */
  readonly parameters?: readonly Option[] | undefined;
}

export type CibResource = CibPrimitive | CibCollection;

/** A test of a node attribute, such as `#uname eq alice`. */
export interface Expression {
  readonly id?: string | undefined;
  readonly attribute: string;
  readonly operation: string;
  readonly value?: string | undefined;
  readonly type?: string | undefined;
}

/** A location constraint for one resource, with either a node or a rule. */
export interface CibLocation extends Statement {
  readonly resourceId: string;
  readonly score: number;
  /** The node attribute whose value is used as the score, instead of a fixed score. */
  readonly scoreAttribute?: string | undefined;
  readonly role?: string | undefined;
  readonly node?: string | undefined;
  readonly rule?: { readonly isOr: boolean; readonly expressions: readonly Expression[] } | undefined;
  /** Further attributes of the constraint, such as `resource-discovery`. */
  readonly options?: readonly Option[] | undefined;
}

/** Resources in a colocation or an order. `qualifier` is the role or the action. */
export interface ResourceSet {
  readonly members: readonly { readonly id: string; readonly qualifier?: string | undefined }[];
  readonly isSequential: boolean;
  /** Further attributes of the set, such as `require-all`. */
  readonly options?: readonly Option[] | undefined;
}

/** A colocation or order constraint. If it is between two resources, each has its own set: `rsc` and `with-rsc`, or `first` and `then`. */
export interface CibConstraint extends Statement {
  readonly type: 'colocation' | 'order';
  /** The constraint's score. For an order constraint, any positive score means mandatory. */
  readonly score: number;
  readonly sets: readonly ResourceSet[];
  /** Further attributes of the constraint, such as `symmetrical` or `node-attribute`. */
  readonly options?: readonly Option[] | undefined;
}

export interface CibLevel extends Omit<Statement, 'id'> {
  readonly target: string;
  readonly index: number;
  readonly deviceIds: readonly string[];
}

/** An XML element and its descendants in document order. */
export type FlatXml = readonly {
  readonly depth: number;
  readonly tag: string;
  readonly attributes: readonly Option[];
}[];

/** A statement that none of the types above can represent, such as a bundle, a ticket or a rule with a date. */
export interface OtherStatement extends Statement {
  /** What it is, without an article: "bundle", "location rule with a date". */
  readonly kind: string;
  /** Its parent in the CIB: a section such as `constraints`, or the `resource` or `node` that `ownerId` names. */
  readonly section: string;
  readonly ownerId?: string | undefined;
  /** The resources whose placement it can change. `*` stands for all. */
  readonly resourceIds: readonly string[];
  /** The statement's XML if it was read from a CIB. Otherwise only its text is kept, which cannot be written back. */
  readonly xml?: FlatXml | undefined;
  readonly text?: string | undefined;
}

/** The state of the cluster when its files were collected. */
export interface CibStatus {
  /** Where each primitive was running. */
  readonly running: readonly { readonly id: string; readonly node: string; readonly isPromoted: boolean }[];
  /** The transient node attributes, which include promotion scores and fail counts. */
  readonly attributes: readonly (Option & { readonly node: string })[];
  /** Present for the output of crm_mon, which may not show why a resource is stopped. */
  readonly isSummary?: true | undefined;
}

export interface Cib {
  readonly nodes: readonly CibNode[];
  readonly properties: readonly Option[];
  readonly resourceDefaults: readonly Option[];
  readonly operationDefaults: readonly Option[];
  /** Members of groups and clones are separate entries. Among resources of equal priority, earlier entries are placed first. */
  readonly resources: readonly CibResource[];
  readonly locations: readonly CibLocation[];
  readonly constraints: readonly CibConstraint[];
  readonly levels: readonly CibLevel[];
  readonly others: readonly OtherStatement[];
  readonly status?: CibStatus | undefined;
}

/** The value of the last option that has one of the names, because later options override earlier ones. */
export function lastOptionValue(
  options: readonly Option[] | undefined,
  ...names: readonly string[]
): string | undefined {
  return options?.findLast(({ name }) => names.includes(name))?.value;
}

export function isYes(value: string | undefined): boolean {
  return /^(?:true|yes|y|on|1)$/i.test(value ?? '');
}

export function isNo(value: string | undefined): boolean {
  return /^(?:false|no|n|off|0)$/i.test(value ?? '');
}

/** Reads a score, or the kind of an order. Anything else counts as 0. */
export function readScore(text: string): number {
  if (/^(?:[+-]?inf(?:inity)?|mandatory)$/i.test(text)) return text.startsWith('-') ? -INFINITY : INFINITY;
  return Math.max(-INFINITY, Math.min(INFINITY, Math.trunc(Number(text)) || 0));
}

export function printScore(score: number): string {
  return Math.abs(score) < INFINITY ? String(score) : score < 0 ? '-INFINITY' : 'INFINITY';
}

export function isPromotedRole(role: string | undefined): boolean {
  return /^(?:master|promoted)$/i.test(role ?? '');
}

export function printAgent({ standard, provider, type }: Agent): string {
  return [standard, provider, type].filter(Boolean).join(':');
}

export function singleSet(id: string, qualifier?: string): ResourceSet {
  return { members: [{ id, qualifier }], isSequential: true };
}

/** True for a plain constraint between two resources, whose sets were made by `singleSet`. */
export function isPair({ sets }: CibConstraint): boolean {
  return sets.length === 2 && sets.every(({ members, options }) => members.length === 1 && !options?.length);
}

export type Side = ResourceSet['members'][number];

/**
 * Expands a constraint's sets into pairs: dependent and primary for a colocation, first and then for an order. In a colocation, a resource depends
 * on its predecessor within a set, but on the following set (Pacemaker Explained, Resource Sets).
 */
export function* sidesOf({ type, sets }: CibConstraint): Generator<readonly [Side, Side]> {
  const isOrder = type === 'order';
  const end = ({ members, isSequential }: ResourceSet, isLast: boolean): readonly Side[] =>
    isSequential ? members.slice(...(isLast ? [-1] : [0, 1])) : members;
  for (const [index, set] of sets.entries()) {
    const before = sets[index - 1];
    for (const first of before ? end(before, isOrder) : [])
      for (const second of end(set, !isOrder)) yield [first, second];
    for (const [at, member] of set.isSequential ? set.members.entries() : []) {
      const previous = set.members[at - 1];
      if (previous) yield isOrder ? [previous, member] : [member, previous];
    }
  }
}
