import manifest from '../../package.json' with { type: 'json' };
import { QuorateError } from '#api/errors.ts';
import { UsageError } from './arguments.ts';
import { EXIT, Failure, printError, type Command } from './command.ts';
import { writeOutput } from './io/output.ts';
import { progress } from './progress.ts';
import { streams, withStreams, type Streams } from './streams.ts';

/** All commands, in the order of the help text. Each is loaded only when it is used. */
const COMMANDS = new Map<string, () => Promise<Command>>([
  ['templates', async () => (await import('./commands/templates.ts')).templates],
  ['new', async () => (await import('./commands/new.ts')).newDesign],
  ['render', async () => (await import('./commands/render.ts')).render],
  ['simulate', async () => (await import('./commands/simulate.ts')).simulate],
  ['analyze', async () => (await import('./commands/analyze.ts')).analyze],
  ['document', async () => (await import('./commands/document.ts')).document],
  ['improve', async () => (await import('./commands/improve.ts')).improve],
  ['check', async () => (await import('./commands/check.ts')).check],
  ['rules', async () => (await import('./commands/rules.ts')).rules],
  ['explain', async () => (await import('./commands/explain.ts')).explain],
  ['bundle', async () => (await import('./commands/bundle.ts')).bundle],
  ['import', async () => (await import('./commands/import.ts')).importFiles],
  ['diff', async () => (await import('./commands/diff.ts')).diff],
  ['plan', async () => (await import('./commands/plan.ts')).plan],
  ['serve', async () => (await import('./commands/serve.ts')).serve],
]);

const loadAll = (): Promise<Command[]> => Promise.all([...COMMANDS.values()].map((load) => load()));

/** The line width of the help text, in characters. */
const WIDTH = 100;

async function help(): Promise<string> {
  const lines = (await loadAll()).flatMap(({ usage, summary }) => [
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

async function commandNamed(word = ''): Promise<Command | undefined> {
  return COMMANDS.get(word)?.() ?? (await loadAll()).find(({ alias }) => word === alias);
}

/** Runs `quorate` with these arguments, and returns its exit code. */
export function run(args: readonly string[], io: Streams): Promise<number> {
  return withStreams(io, () =>
    dispatch(args).catch(async (error: unknown) => report(error, (await commandNamed(args[0]))?.usage)),
  );
}

async function dispatch([name, ...args]: readonly string[]): Promise<number> {
  if (name === '--version' || name === '-V') {
    await writeOutput(undefined, `${manifest.version}\n`);
    return EXIT.fine;
  }
  if (name === '--help' || name === '-h' || name === 'help') {
    await writeOutput(undefined, await help());
    return EXIT.fine;
  }
  const command = await commandNamed(name);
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
