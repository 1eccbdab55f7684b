import type { SourceLine } from '../../core/model/imported.ts';
import type { Located, Setting } from '../config/source.ts';

// What the CIB, crmsh and pcs describe, in one form.

export interface Agent {
  /** `ocf`, `systemd`, `lsb`, `stonith` and so on. */
  readonly standard: string;
  readonly provider: string | undefined;
  readonly type: string;
}

export interface Operation extends Located {
  readonly name: string;
  readonly settings: Setting[];
}

export interface Primitive extends Located {
  readonly form: 'primitive';
  readonly id: string;
  readonly agent: Agent;
  readonly parameters: Setting[];
  readonly meta: Setting[];
  readonly operations: Operation[];
}

/** A group or a clone. A master of Pacemaker 1.1 is a clone with `promotable=true`. */
export interface Collection extends Located {
  readonly form: 'group' | 'clone';
  readonly id: string;
  readonly memberIds: string[];
  readonly meta: Setting[];
}

export type ClusterResource = Primitive | Collection;

export interface Location extends Located {
  readonly resourceId: string;
  readonly score: number;
  readonly isForPromoted: boolean;
  /** The nodes that it applies to, or with `except` those that it does not. A rule on node attributes lists those instead. */
  readonly match: 'nodes' | 'except' | 'attributes';
  readonly names: readonly string[];
}

/** Resources in a colocation or an order. `qualifier` is the role or the action. */
export interface ResourceSet {
  readonly members: readonly { readonly id: string; readonly qualifier: string | undefined }[];
  readonly isSequential: boolean;
}

/** A constraint between two resources has one set for each. */
export interface Constraint extends Located {
  readonly type: 'colocation' | 'order';
  score: number;
  readonly sets: ResourceSet[];
}

export interface FencingLevel extends Located {
  readonly target: string;
  readonly index: number;
  readonly deviceIds: readonly string[];
}

export interface PacemakerConfig extends Located {
  readonly nodes: (Located & { readonly name: string; readonly id: string | undefined })[];
  readonly properties: Setting[];
  readonly resourceDefaults: Setting[];
  readonly resources: ClusterResource[];
  readonly locations: Location[];
  readonly constraints: Constraint[];
  readonly levels: FencingLevel[];
}

export const INFINITY = 1_000_000;

export function emptyConfig(at: SourceLine): PacemakerConfig {
  return {
    at,
    nodes: [],
    properties: [],
    resourceDefaults: [],
    resources: [],
    locations: [],
    constraints: [],
    levels: [],
  };
}

/** Reads `ocf:heartbeat:IPaddr2`, `systemd:nginx` or, as crmsh abbreviates it, `IPaddr2`. */
export function readAgent(text: string): Agent {
  const [standard = '', ...rest] = text.replace('::', ':').split(':');
  if (rest.length === 0) return { standard: 'ocf', provider: 'heartbeat', type: standard };
  if (standard !== 'ocf') return { standard, provider: undefined, type: rest.join(':') };
  return { standard, provider: rest.length > 1 ? rest[0] : 'heartbeat', type: rest.at(-1) ?? '' };
}

export function printAgent({ standard, provider, type }: Agent): string {
  return [standard, provider, type].filter(Boolean).join(':');
}

/** Reads a score, or the kind of an order. Anything else, such as the name of a node attribute, counts as 0. */
export function readScore(text: string): number {
  if (/^(?:[+-]?inf(?:inity)?|mandatory)$/i.test(text)) return text.startsWith('-') ? -INFINITY : INFINITY;
  return Math.max(-INFINITY, Math.min(INFINITY, Math.trunc(Number(text)) || 0));
}

export function isPromotedRole(role: string | undefined): boolean {
  return /^(?:master|promoted)$/i.test(role ?? '');
}

export function isTrue(setting: Setting | undefined): boolean {
  return /^(?:true|yes|y|on|1)$/i.test(setting?.value ?? '');
}

export function singleSet(id: string, qualifier: string | undefined): ResourceSet {
  return { members: [{ id, qualifier }], isSequential: true };
}

/** What a location rule applies to. Each expression is given as its words, such as `#uname eq alice`. */
export function matchOfRule(
  expressions: readonly (readonly string[])[],
  isOr: boolean,
): Pick<Location, 'match' | 'names'> {
  const allAre = (operation: string): boolean =>
    expressions.length > 0 &&
    expressions.every(([name, found]) => name === '#uname' && found?.replace('string:', '') === operation);
  const names = expressions.map((words) => words.at(-1) ?? '');
  if (allAre('eq') && (isOr || names.length === 1)) return { match: 'nodes', names };
  if (allAre('ne') && (!isOr || names.length === 1)) return { match: 'except', names };
  return {
    match: 'attributes',
    names: expressions.map(([first = '', second = '']) => (/^(?:not_)?defined$/.test(first) ? second : first)),
  };
}
