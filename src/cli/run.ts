import manifest from '../../package.json' with { type: 'json' };
import { QuorateError } from '#api/errors.ts';
import { readArguments } from './arguments.ts';
import { EXIT, Failure, printError, type Command } from './command.ts';
import { printCommandHelp, printHelp, printUsage } from './help.ts';
import { writeOutput } from './io/output.ts';
import { UsageError } from './options.ts';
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

export async function loadCommands(): Promise<ReadonlyMap<string, Command>> {
  return new Map(await Promise.all([...COMMANDS].map(async ([name, load]) => [name, await load()] as const)));
}

/** Runs `quorate` with these arguments, and returns its exit code. */
export async function run([name = '', ...args]: readonly string[], io: Streams): Promise<number> {
  const command = await COMMANDS.get(name)?.();
  return withStreams(io, () =>
    dispatch(name, command, args).catch((error: unknown) =>
      report(error, command && printUsage('Usage: ', name, command)),
    ),
  );
}

async function dispatch(name: string, command: Command | undefined, args: readonly string[]): Promise<number> {
  if (name === '--version' || name === '-V') await writeOutput(undefined, `${manifest.version}\n`);
  else if (['--help', '-h', 'help'].includes(name)) await writeOutput(undefined, printHelp(await loadCommands()));
  else if (!command) throw new Failure(`${name ? `unknown command "${name}"` : 'no command specified'}. Try --help.`);
  else if (args.includes('--help') || args.includes('-h'))
    await writeOutput(undefined, printCommandHelp(name, command));
  else return command.run(...readArguments(args, command)).finally(progress.clear);
  return EXIT.fine;
}

/** Reports an expected error and returns the exit code. Anything else is a bug, and keeps its stack trace. */
function report(error: unknown, usage: string | undefined): number {
  const isOption = error instanceof QuorateError && error.code === 'invalid-option';
  if (error instanceof UsageError || isOption) {
    printError(isOption ? `--${error.message}` : error.message);
    streams().stderr.write(`${usage}\n`);
  } else if (error instanceof Failure) error.lines.forEach(printError);
  else if (error instanceof QuorateError) {
    for (const { place, message } of error.problems) printError(place === '' ? message : `${place}: ${message}`);
    if (error.code !== 'design-has-errors') return EXIT.usageError;
    printError('The design has errors, so no bundle was written.');
    return EXIT.errors;
  } else throw error;
  return EXIT.usageError;
}
