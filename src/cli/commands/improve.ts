import { oneOf } from '#api/options.ts';
import { shownTitle } from '#core/model/design.ts';
import { changeGoal, describeGoal, MAX_GOAL_VALUE, SURVIVABLE, type Goal } from '#core/model/goal.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { styleOf } from '#core/model/views.ts';
import { engine } from '#engine/engine.ts';
import { printDocumentText } from '#formats/printers/printText.ts';
import { improvementBlocks } from '#formats/resilience/improvementBlocks.ts';
import { improveDesign } from '#improve/improveDesign.ts';
import { encodeLike } from '#platform/decodeFile.ts';
import {
  choiceOption,
  listOption,
  readArguments,
  singleArgument,
  textOption,
  UsageError,
  type Arguments,
} from '../arguments.ts';
import { EXIT, Failure, type Command } from '../command.ts';
import { readDesignFile } from '../io/input.ts';
import { isSameFile, requireDesignFileName, writeOutput } from '../io/output.ts';
import { progress } from '../progress.ts';

export const improve: Command = {
  usage:
    'improve FILE [--max-downtime MINUTES] [--max-rto SECONDS] [--max-rpo SECONDS] [--survive server,switch,site] [--format text|json] [-o FILE]',
  summary:
    'Find the smallest set of changes with which a design meets a goal, or what limits it. The options override the goal that is stored in the design. The downtime is per year, and the RTO is that of the worst single failure. -o writes the changed design with its goal. Exits with 1 if the goal cannot be met.',
  run: async (args) => {
    const text = { type: 'string' } as const;
    const read = readArguments(args, {
      'max-downtime': text,
      'max-rto': text,
      'max-rpo': text,
      survive: text,
      format: text,
      output: { ...text, short: 'o' },
    });
    const [path, format, output] = [
      singleArgument(read, 'FILE'),
      choiceOption(read, 'format', ['text', 'json']),
      textOption(read, 'output'),
    ];
    const wanted = goalIn(read);
    if (output === '-')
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
      format === 'json' ? `${JSON.stringify(report, null, 2)}\n` : printDocumentText(shownTitle(design), sections),
    );
    return report.isMet ? EXIT.fine : EXIT.errors;
  },
};

function goalIn(read: Arguments): Goal | undefined {
  const limit = (option: string): number | undefined => {
    const text = textOption(read, option);
    if (text === undefined) return undefined;
    if (/^(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i.test(text) && Number(text) <= MAX_GOAL_VALUE) return Number(text);
    throw new UsageError(`--${option} must be a number from 0 to ${MAX_GOAL_VALUE}, not "${text}".`);
  };
  return changeGoal(undefined, {
    maxDowntimeMinutes: limit('max-downtime'),
    maxRtoSeconds: limit('max-rto'),
    maxRpoSeconds: limit('max-rpo'),
    survives: [...new Set(listOption(read, 'survive'))].map((word) => oneOf('survive', word.trim(), SURVIVABLE)),
  });
}
