import { printPlanJson, printPlanText } from '#bundle/plan/printPlanText.ts';
import { planChange } from '#plan/planChange.ts';
import { choiceOption, readArguments, repeatedOption, textOption, UsageError } from '../arguments.ts';
import { EXIT, printError, type Command } from '../command.ts';
import { readDesignOrConfig } from '../io/givenFiles.ts';
import { formatProblem } from '../io/input.ts';
import { isStandardOutput, refuseToReplaceInput, writeFolder, writeOutput } from '../io/output.ts';

const PLAN_REFUSALS = {
  'design-has-errors': 'The target has errors that the current configuration does not have',
  'unsafe-change': 'The change is not safe',
  'cannot-generate': 'The steps cannot be generated',
} as const;

export const plan: Command = {
  usage: 'plan CURRENT TARGET [--replace HOST[:DEVICE]]... [--format text|json] [-o FOLDER]',
  summary:
    'List the steps that change a running cluster into the target design, each with its hosts, commands, check, undo and impact. CURRENT is a design, or a configuration file, folder or ZIP archive. --replace names a failed server or disk that was replaced with a blank one of the same name; TARGET may then equal CURRENT. -o also writes the script that applies the steps. Exits with 1 if the target has new errors or a step would be unsafe.',
  run: async (args) => {
    const read = readArguments(args, {
      format: { type: 'string' },
      replace: { type: 'string', multiple: true },
      output: { type: 'string', short: 'o' },
    });
    const [format, output] = [choiceOption(read, 'format', ['text', 'json']), textOption(read, 'output')];
    const replaced = repeatedOption(read, 'replace');
    const [current, target] = read.words;
    if (current === undefined || target === undefined || read.words.length > 2)
      throw new UsageError(`Expected CURRENT and TARGET, got ${read.words.length} paths.`);
    if (output !== undefined && isStandardOutput(output)) throw new UsageError('-o requires a folder.');
    if (output !== undefined) refuseToReplaceInput([current, target], output, 'a plan');
    const result = planChange(await readDesignOrConfig(current), (await readDesignOrConfig(target)).design, {
      replaced,
    });
    if (!result.ok) {
      const { reason, problems } = result.error;
      for (const problem of problems) printError(formatProblem('', problem));
      printError(`${PLAN_REFUSALS[reason]}, so there is no plan.`);
      return reason === 'cannot-generate' ? EXIT.usageError : EXIT.errors;
    }
    if (output !== undefined) await writeFolder(output, result.value.files);
    await writeOutput(undefined, (format === 'json' ? printPlanJson : printPlanText)(result.value));
    return EXIT.fine;
  },
};
