import type { Command } from './command.ts';
import { spell, type Option } from './options.ts';

/** The line width of the help text, in characters. */
const WIDTH = 100;

/** An option with the name of its value: `--format text|json`. */
export function printOption(name: string, { value }: Option): string {
  return value === undefined ? spell(name) : `${spell(name)} ${value}`;
}

/** One sentence for each condition. */
export function printConditions({ only = {} }: Command): string[] {
  return Object.entries(only).map(
    ([condition, names]) =>
      `${names.map(spell).join(', ')} ${names.length > 1 ? 'apply' : 'applies'} only ${condition}.`,
  );
}

/** The command with its operands and options, after `prefix`. */
export function printUsage(prefix: string, name: string, { operands, options }: Command): string {
  const usages = Object.entries(options).map(([key, option]) =>
    option.isRequired ? printOption(key, option) : `[${printOption(key, option)}]`,
  );
  return wrapText([`${prefix}quorate`, name, ...operands, ...usages].join(' '), WIDTH, '    ');
}

/** The output of `quorate COMMAND --help`. */
export function printCommandHelp(name: string, command: Command): string {
  const { summary, details = '', options } = command;
  const paragraphs = [
    [printUsage('', name, command)],
    [wrapText(`${summary} ${details}`, WIDTH)],
    Object.entries(options).map(([key, option]) => `  ${printOption(key, option)}\n${indented(option.help)}`),
    printConditions(command).map((sentence) => wrapText(sentence, WIDTH, '  ')),
  ];
  return paragraphs.flatMap((lines) => (lines.length > 0 ? `${lines.join('\n')}\n` : [])).join('\n');
}

/** The output of `quorate --help`. */
export function printHelp(commands: ReadonlyMap<string, Command>): string {
  return [
    'Quorate designs, checks and generates configuration for redundant storage.\n',
    ...[...commands].map(([name, command]) => `${printUsage('  ', name, command)}\n${indented(command.summary)}\n`),
    'Run "quorate COMMAND --help" for its options, and "quorate --version" for the version.',
    'Use "-" as FILE to read standard input. Without -o, output goes to standard output.',
    'Exit codes: 0 success, 1 errors, differences or a missed goal, 2 invalid usage or unreadable input.\n',
  ].join('\n');
}

function indented(text: string): string {
  return wrapText(`      ${text}`, WIDTH, '      ');
}

/** Wraps text between words to at most `width` characters per line and indents continuation lines. Leading space is kept. */
export function wrapText(text: string, width: number, indent = ''): string {
  const lines: string[] = [];
  const [start = ''] = /^ */.exec(text) ?? [];
  let line = '';
  // Do not break inside brackets.
  for (const word of text.match(/\[[^[\]]*(?:\[[^[\]]*\][^[\]]*)*\]|\S+/g) ?? []) {
    const longer = line === '' ? start + word : `${line} ${word}`;
    if (line !== '' && longer.length > width) {
      lines.push(line);
      line = indent + word;
    } else line = longer;
  }
  return [...lines, line].join('\n');
}
