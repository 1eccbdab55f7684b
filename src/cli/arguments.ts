import { parseArgs, type ParseArgsOptionsConfig } from 'node:util';
import type { Command, RefuseUnless } from './command.ts';
import { spell, UsageError, type Options } from './options.ts';

/** Parses the arguments of a command as it declares them. A lone `-` is an operand. @throws UsageError */
export function readArguments(args: readonly string[], command: Command): Parameters<Command['run']> {
  const { options, operands, only = {} } = command;
  const { values, positionals } = parse(args, options);
  const missing = operands.slice(positionals.length).find((name) => !name.startsWith('['));
  if (missing !== undefined) throw new UsageError(`${missing.replace('…', '')} is missing.`);
  if (positionals.length > operands.length && !operands.at(-1)?.includes('…'))
    throw new UsageError(`Unexpected argument "${positionals[operands.length]}".`);
  const entries = Object.entries(options).map(([name, option]): [string, unknown] => {
    const [first, ...others] = [values[name] ?? []].flat().map(String);
    if (first === undefined && option.isRequired) throw new UsageError(`${spell(name)} ${option.value} is missing.`);
    // An empty value is usually an unset shell variable.
    if ([first, ...others].includes('')) throw new UsageError(`${spell(name)} is empty.`);
    if (others.some((other) => other !== first) && !option.isRepeatable)
      throw new UsageError(`${spell(name)} is given twice, with different values.`);
    return [name, first === undefined ? undefined : option.read([first, ...others], name)];
  });
  const refuseUnless: RefuseUnless = (facts) => {
    for (const [condition, names] of Object.entries(only)) {
      const given = names.find((name) => name in values);
      if (given && !facts[condition]) throw new UsageError(`${spell(given)} applies only ${condition}.`);
    }
  };
  return [Object.fromEntries(entries), positionals, refuseUnless];
}

function parse(args: readonly string[], declared: Options): ReturnType<typeof parseArgs> {
  const options: ParseArgsOptionsConfig = {};
  for (const [name, { value }] of Object.entries(declared))
    options[name] = { type: value ? 'string' : 'boolean', multiple: true, ...(name === 'output' && { short: 'o' }) };
  try {
    return parseArgs({ args, options, allowPositionals: true });
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error));
  }
}
