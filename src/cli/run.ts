import manifest from '../../package.json' with { type: 'json' };
import { QuorateError } from '#api/errors.ts';
import { UsageError } from './arguments.ts';
import { EXIT, Failure, printError, type Command } from './command.ts';
import { analyze } from './commands/analyze.ts';
import { bundle } from './commands/bundle.ts';
import { check } from './commands/check.ts';
import { simulate } from './commands/simulate.ts';
import { diff } from './commands/diff.ts';
import { explain } from './commands/explain.ts';
import { importFiles } from './commands/import.ts';
import { improve } from './commands/improve.ts';
import { newDesign } from './commands/new.ts';
import { plan } from './commands/plan.ts';
import { render } from './commands/render.ts';
import { rules } from './commands/rules.ts';
import { serve } from './commands/serve.ts';
import { templates } from './commands/templates.ts';
import { writeOutput } from './io/output.ts';
import { progress } from './progress.ts';
import { streams, withStreams, type Streams } from './streams.ts';

/** All commands, in the order of the help text. */
const commands: readonly Command[] = [
  templates,
  newDesign,
  render,
  simulate,
  analyze,
  improve,
  check,
  rules,
  explain,
  bundle,
  importFiles,
  diff,
  plan,
  serve,
];

/** The line width of the help text, in characters. */
const WIDTH = 100;

function help(): string {
  const lines = commands.flatMap(({ usage, summary }) => [
    wrapText(`  quorate ${usage}`, WIDTH, '    '),
    wrapText(`      ${summary}`, WIDTH, '      '),
    '',
  ]);
  return [
    'Quorate designs, checks and generates configuration for redundant storage.',
    '',
    ...lines,
    'Use "-" as FILE to read standard input. Without -o, output goes to standard output.',
    'Exit codes: 0 success, 1 the design has errors or differences or misses its goal, 2 invalid usage or unreadable input.',
    '',
  ].join('\n');
}

function commandNamed(word: string | undefined): Command | undefined {
  return word === undefined ? undefined : commands.find(({ name, alias }) => word === name || word === alias);
}

/** Runs `quorate` with these arguments, and returns its exit code. */
export function run(args: readonly string[], io: Streams): Promise<number> {
  return withStreams(io, () => dispatch(args).catch((error: unknown) => report(error, commandNamed(args[0])?.usage)));
}

async function dispatch([name, ...args]: readonly string[]): Promise<number> {
  if (name === '--version' || name === '-V') {
    await writeOutput(undefined, `${manifest.version}\n`);
    return EXIT.fine;
  }
  if (name === '--help' || name === '-h' || name === 'help') {
    await writeOutput(undefined, help());
    return EXIT.fine;
  }
  const command = commandNamed(name);
  if (!command) {
    printError(name === undefined ? 'no command specified. Try --help.' : `unknown command "${name}". Try --help.`);
    return EXIT.usageError;
  }
  if (args.includes('--help') || args.includes('-h')) {
    await writeOutput(
      undefined,
      `${wrapText(`quorate ${command.usage}`, WIDTH, '  ')}\n\n${wrapText(command.summary, WIDTH)}\n`,
    );
    return EXIT.fine;
  }
  return command.run(args).finally(progress.clear);
}

/** Reports an expected error and returns the exit code. Anything else is a bug, and keeps its stack trace. */
function report(error: unknown, usage: string | undefined): number {
  const isOption = error instanceof QuorateError && error.code === 'invalid-option';
  if (error instanceof UsageError || isOption) {
    printError(isOption ? `--${error.message}` : error.message);
    streams().stderr.write(`${wrapText(`Usage: quorate ${usage}`, WIDTH, '  ')}\n`);
  } else if (error instanceof Failure) error.lines.forEach(printError);
  else if (error instanceof QuorateError) {
    for (const { place, message } of error.problems) printError(place === '' ? message : `${place}: ${message}`);
    if (error.code !== 'design-has-errors') return EXIT.usageError;
    printError('The design has errors, so no bundle was written.');
    return EXIT.errors;
  } else throw error;
  return EXIT.usageError;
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
