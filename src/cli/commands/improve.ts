import { shownTitle } from '#core/model/design.ts';
import { changeGoal, describeGoal, MAX_GOAL_VALUE, SURVIVABLE } from '#core/model/goal.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { styleOf } from '#core/model/views.ts';
import { engine } from '#engine/engine.ts';
import { printDocumentText } from '#formats/printers/printText.ts';
import { improvementBlocks } from '#formats/resilience/improvementBlocks.ts';
import { improveDesign } from '#improve/improveDesign.ts';
import { encodeLike } from '#platform/decodeFile.ts';
import { defineCommand, EXIT, Failure, type Command } from '../command.ts';
import { readDesignFile } from '../io/input.ts';
import { isSameFile, isStandardOutput, printJson, requireDesignFileName, writeOutput } from '../io/output.ts';
import { progress } from '../progress.ts';
import { choices, number, text, UsageError, type Option } from '../options.ts';
import { TEXT_OR_JSON } from '../sharedOptions.ts';

const limit = (unit: string, help: string): Option<number> => number(unit, help, { most: MAX_GOAL_VALUE });

export const improve: Command = defineCommand({
  operands: ['FILE'],
  summary: 'Find the fewest changes with which a design meets a goal, or what limits it.',
  details: 'The options override the stored goal. Exits with 1 if it cannot be met.',
  options: {
    'max-downtime': limit('MINUTES', 'Limit the downtime per year.'),
    'max-rto': limit('SECONDS', 'Limit the recovery time of the worst single failure.'),
    'max-rpo': limit('SECONDS', 'Limit the data loss.'),
    survive: choices(SURVIVABLE, 'Allow no outage from the loss of one of these.'),
    format: TEXT_OR_JSON,
    output: text('FILE', 'Also write the changed design with its goal.'),
  },
  run: async ({ survive, format, output, ...limits }, [path]) => {
    const wanted = changeGoal(undefined, {
      maxDowntimeMinutes: limits['max-downtime'],
      maxRtoSeconds: limits['max-rto'],
      maxRpoSeconds: limits['max-rpo'],
      survives: [...new Set(survive)],
    });
    if (output !== undefined && isStandardOutput(output))
      throw new UsageError('The steps are written to standard output. Use -o to specify a file for the design.');
    requireDesignFileName(output);
    const input = await readDesignFile(path);
    const goal = changeGoal(input.design.goal, wanted ?? {});
    if (!goal)
      throw new UsageError('The design has no goal. Specify --max-downtime, --max-rto, --max-rpo or --survive.');
    const result = improveDesign(input.design, goal, (done) => progress.show(`Improving ${path}`, done));
    if (!result.ok) throw new Failure(`${path}: ${result.error}`);
    const { design: improved, ...report } = result.value;
    const design = engine.revealEdit(input.design, improved, {
      style: styleOf(improved, improved.view) ?? 'docs',
      at: 0,
    });
    if (output !== undefined)
      await writeOutput(
        output,
        isSameFile(path, output) ? encodeLike(input.file, printDesign(design)) : printDesign(design),
      );
    const sections = [{ title: `Goal: ${describeGoal(goal)}`, blocks: improvementBlocks(result.value) }];
    await writeOutput(
      undefined,
      format === 'json' ? printJson(report) : printDocumentText(shownTitle(design), sections),
    );
    return report.isMet ? EXIT.fine : EXIT.errors;
  },
});
