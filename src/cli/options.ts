import { oneOf } from '#api/options.ts';

/** The command was used incorrectly. The message is shown to the user, and the exit code is 2. */
export class UsageError extends Error {}

/** An option of a command. The parser, the help and docs/reference/cli.md are made from it. */
export interface Option<Value = unknown> {
  /** What the usage line calls its value. A flag has none. */
  readonly value?: string;
  readonly help: string;
  readonly isRepeatable?: true;
  readonly isRequired?: true;
  /** Converts the texts that were given for the option. */
  read(texts: readonly [string, ...string[]], name: string): Value;
}

export type Options = Readonly<Record<string, Option>>;

/** The values on a command line. An option that is not given is undefined. */
export type Values<O extends Options> = {
  readonly [Name in keyof O]: ReturnType<O[Name]['read']> | (O[Name] extends { isRequired: true } ? never : undefined);
};

export function flag(help: string): Option<true> {
  return { help, read: () => true };
}

export function text(value: string, help: string): Option<string> {
  return { value, help, read: ([given]) => given };
}

export function choice<const W extends string>(words: readonly [W, ...W[]], help: string): Option<W> {
  return { value: words.join('|'), help, read: ([given], name) => oneOf(name, given, words) };
}

/** Items with commas between them. If the option is repeated, the lists are joined. */
export function list(value: string, help: string): Option<readonly string[]> {
  return { value, help, isRepeatable: true, read: (texts) => texts.flatMap((given) => given.split(',')) };
}

export function choices<const W extends string>(words: readonly [W, ...W[]], help: string): Option<readonly W[]> {
  const option = list(words.join(','), help);
  return { ...option, read: (texts, name) => option.read(texts, name).map((word) => oneOf(name, word.trim(), words)) };
}

/** An option that is given once for each of its values. */
export function repeated(value: string, help: string): Option<readonly string[]> {
  return { value, help, isRepeatable: true, read: (texts) => texts };
}

export function number(value: string, help: string, { most = Infinity, isWhole = false } = {}): Option<number> {
  const read: Option<number>['read'] = ([given], name) => {
    const form = isWhole ? /^\d+$/ : /^(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i;
    if (form.test(given) && Number(given) <= most) return Number(given);
    const range = most === Infinity ? '' : ` from 0 to ${most}`;
    throw new UsageError(`--${name}: expected a ${isWhole ? 'whole ' : ''}number${range}, not "${given}".`);
  };
  return { value, help, read };
}

export function required<Value>(option: Option<Value>): Option<Value> & { readonly isRequired: true } {
  return { ...option, isRequired: true };
}

/** An option as the help and messages write it. Only `--output` has a short form. */
export function spell(name: string): string {
  return name === 'output' ? '-o' : `--${name}`;
}
