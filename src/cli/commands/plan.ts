import { printPlanJson, printPlanText } from '#bundle/plan/printPlanText.ts';
import { planChange } from '#plan/planChange.ts';
import { defineCommand, EXIT, printError, type Command } from '../command.ts';
import { readDesignOrConfig } from '../io/givenFiles.ts';
import { formatProblem } from '../io/input.ts';
import { isStandardOutput, refuseToReplaceInput, writeFolder, writeOutput } from '../io/output.ts';
import { repeated, text, UsageError } from '../options.ts';
import { TEXT_OR_JSON } from '../sharedOptions.ts';

const PLAN_REFUSALS = {
  'design-has-errors': 'The target has errors that the current configuration does not have',
  'unsafe-change': 'The change is not safe',
  'cannot-generate': 'The steps cannot be generated',
} as const;

export const plan: Command = defineCommand({
  operands: ['CURRENT', 'TARGET'],
  summary: 'List the steps that change a running cluster, with their hosts, commands, check, undo and impact.',
  details: 'An input can be configuration. Exits with 1 if TARGET has new errors or a step would be unsafe.',
  options: {
    replace: repeated(
      'HOST[:DEVICE]',
      'Rebuild a server or disk that was replaced with a blank one of the same name; TARGET may equal CURRENT.',
    ),
    format: TEXT_OR_JSON,
    output: text('FOLDER', 'Also write the script that applies the steps.'),
  },
  run: async ({ replace: replaced = [], format, output }, [current, target]) => {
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
});
