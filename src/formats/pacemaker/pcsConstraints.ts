import { ConfigError, quoted } from '../config/source.ts';
import { INFINITY, readScore, singleSet, type ResourceSet } from './cib.ts';
import { readAll, type Outline } from './outline.ts';
import { readExpression, type Constraint, type ParsedOtherStatement, type PacemakerConfig } from './pacemakerConfig.ts';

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

/** The constraint id in a line, as `pcs constraint --full` shows it. Empty if there is none. */
function idIn(text: string): string {
  return /\(id: ?([^ ()]+)\)/.exec(text)?.[1] ?? '';
}

function optionsIn(text: string, ...names: readonly string[]): NonNullable<Constraint['options']> {
  return names.flatMap((name) => {
    const value = optionIn(text, name);
    return value === undefined ? [] : [{ name, value }];
  });
}

/** Keeps an unsupported statement as text. */
export function keepText(
  entry: Outline,
  what: Omit<ParsedOtherStatement, 'id' | 'at'> & { readonly id?: string },
  config: PacemakerConfig,
): void {
  const text = readAll(entry);
  config.others.push({ id: idIn(text), ...what, text, at: entry.at });
}

/** Reads the location constraints of one resource. */
export function readPcsLocations(entry: Outline, config: PacemakerConfig): void {
  const [, role, resourceId] = /^(?:(\w+) )?[Rr]esource:? '?([^\s']+)'?(?: |$)(?<!pattern )/.exec(entry.text) ?? [];
  if (resourceId === undefined || resourceId === 'pattern:') {
    keepText(entry, { kind: 'location constraint for a pattern', section: 'constraints', resourceIds: ['*'] }, config);
    return;
  }
  const read = (line: Outline, outerId: string): void => {
    const { text, at, children } = line;
    const isRule = text.startsWith('Rule:');
    const id = (isRule && outerId) || idIn(text) || (/^Constraint: (\S+)/.exec(text)?.[1] ?? outerId);
    const [, verb, named, amount = ''] = / (prefers|avoids) node '([^']+)' with score (\S+)/.exec(text) ?? [];
    const node = named ?? /^(?:Node|Enabled on|Disabled on): (\S+)/.exec(text)?.[1];
    const score = readScore(optionIn(text, 'score') ?? amount) * (verb === 'avoids' ? -1 : 1);
    const base = {
      id,
      resourceId,
      at,
      score,
      role: optionIn(text, 'role') ?? role,
      options: optionsIn(text, 'resource-discovery'),
    };
    const expressions = isRule
      ? children.flatMap((child) => readExpression(wordsOf(child.text).slice(1).filter(Boolean)) ?? [])
      : [];
    if (node !== undefined) config.locations.push({ ...base, node });
    else if (!isRule) for (const child of children) read(child, id);
    else if (expressions.length < children.length)
      keepText(
        line,
        {
          id,
          kind: 'location rule with a date or nested conditions',
          section: 'constraints',
          resourceIds: [resourceId],
        },
        config,
      );
    else {
      readAll(line);
      const rule = { isOr: optionIn(text, 'boolean-op') === 'or', expressions };
      config.locations.push({ ...base, scoreAttribute: optionIn(text, 'score-attribute'), rule });
    }
  };
  read(entry, '');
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
  const all = readAll(entry);
  const score = optionIn(all, 'kind') ?? optionIn(all, 'score');
  const qualifier = type === 'order' ? 'action' : 'role';
  const sets = /^set |^Set Constraint:/.test(text) ? readSets(all, qualifier) : readPair(type, entry, all);
  if (sets.length === 0) throw new ConfigError(at, `Expected a constraint, but found ${quoted(text)}.`);
  config.constraints.push({
    id: idIn(text.split(' setoptions ').at(-1) ?? ''),
    type,
    at,
    sets,
    score: score === undefined ? INFINITY : readScore(score),
    options: [
      ...optionsIn(all.replace('(non-symmetrical)', 'symmetrical=false'), 'symmetrical', 'node-attribute', 'influence'),
      ...(score === 'Serialize' ? [{ name: 'kind', value: score }] : []),
    ],
  });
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
    options: optionsIn(part, 'require-all'),
  }));
}
