import { ConfigError, quoted, type Report } from '../config/source.ts';
import { flatten, type Outline } from './outline.ts';
import {
  INFINITY,
  isPromotedRole,
  matchOfRule,
  readScore,
  singleSet,
  type Constraint,
  type PacemakerConfig,
  type ResourceSet,
} from './pacemakerConfig.ts';

// pcs 0.11.6 changed the form of constraints from "A with B (score:INFINITY)" to "resource 'A' with resource 'B'", with
// the options on the next line. Both are read.

/** The value of an option that is written as `(name:value)` or `name=value`. */
function optionIn(text: string, name: string): string | undefined {
  return new RegExp(`(?:^|[ (])${name}[:=]([^ )]+)`).exec(text)?.[1];
}

/** The words of a line before its first parenthesis, without quotes. */
function wordsOf(text: string): string[] {
  return (text.split(' (', 1)[0] ?? '').replaceAll("'", '').split(/\s+/);
}

/** Reads the location constraints of one resource. */
export function readPcsLocations(entry: Outline, config: PacemakerConfig, report: Report): void {
  const [, role, resourceId] = /^(?:(\w+) )?[Rr]esource:? '?([^\s']+)'?(?: |$)(?<!pattern )/.exec(entry.text) ?? [];
  if (resourceId === undefined || resourceId === 'pattern:') {
    report(entry.at, 'A location constraint for a pattern or a set of resources was not imported.');
    return;
  }
  for (const { text, at, children } of flatten(entry)) {
    const base = { resourceId, at, isForPromoted: isPromotedRole(optionIn(text, 'role') ?? role) };
    const [, verb, named, amount = ''] = / (prefers|avoids) node '([^']+)' with score (\S+)/.exec(text) ?? [];
    const node = named ?? /^(?:Node|Enabled on|Disabled on): (\S+)/.exec(text)?.[1];
    const score = readScore(optionIn(text, 'score') ?? amount) * (verb === 'avoids' ? -1 : 1);
    if (node !== undefined) config.locations.push({ ...base, score, match: 'nodes', names: [node] });
    else if (text.startsWith('Rule:')) {
      const expressions = children.map((child) => wordsOf(child.text).slice(1));
      config.locations.push({ ...base, score, ...matchOfRule(expressions, optionIn(text, 'boolean-op') === 'or') });
    }
  }
}

/**
 * Reads an order or a colocation.
 *
 * @throws ConfigError
 */
export function readPcsConstraint(type: Constraint['type'], entry: Outline, config: PacemakerConfig): void {
  const { text, at, children } = entry;
  if (text === 'Resource Sets:') {
    for (const child of children) readPcsConstraint(type, child, config);
    return;
  }
  const all = flatten(entry)
    .map((line) => line.text)
    .join(' ');
  const score = optionIn(all, 'kind') ?? optionIn(all, 'score');
  const qualifier = type === 'order' ? 'action' : 'role';
  const sets = /^set |^Set Constraint:/.test(text) ? readSets(all, qualifier) : readPair(type, entry, all);
  if (sets.length === 0) throw new ConfigError(at, `Expected a constraint, but found ${quoted(text)}.`);
  config.constraints.push({ type, at, sets, score: score === undefined ? INFINITY : readScore(score) });
}

function readPair(type: Constraint['type'], { text }: Outline, all: string): ResourceSet[] {
  const words = wordsOf(text);
  const middle = words.indexOf(type === 'order' ? 'then' : 'with', 1);
  if (middle < 0) return [];
  const sides = [words.slice(0, middle), words.slice(middle + 1)];
  const [first, second] = sides.map((side) => side.slice(0, -1).find((word) => word !== 'resource'));
  const qualifiers =
    type === 'order'
      ? [first, second ?? first]
      : [first ?? optionIn(all, 'rsc-role'), second ?? optionIn(all, 'with-rsc-role')];
  return sides.map((side, index) => singleSet(side.at(-1) ?? '', qualifiers[index]));
}

function readSets(all: string, qualifier: string): ResourceSet[] {
  const parts = (all.split(' setoptions ', 1)[0] ?? '').split(/(?:^| )(?:set|Resources:) /).slice(1);
  return parts.map((part) => ({
    members: wordsOf((part.split(' Resource Set:', 1)[0] ?? '').replaceAll(',', ''))
      .filter((word) => word !== '' && !word.includes('='))
      .map((id) => ({ id, qualifier: optionIn(part, qualifier) })),
    isSequential: !/^(?:false|0)$/.test(optionIn(part, 'sequential') ?? ''),
  }));
}
