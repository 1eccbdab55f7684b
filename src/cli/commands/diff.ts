import {
  describeDifference,
  describeIgnored,
  findComparisonCaveats,
  findDifferences,
} from '#engine/findDifferences.ts';
import { choiceOption, readArguments, textOption, UsageError } from '../arguments.ts';
import { EXIT, printError, type Command } from '../command.ts';
import { readDesignOrConfig } from '../io/givenFiles.ts';
import { refuseToReplaceInput, writeOutput } from '../io/output.ts';
import { progress } from '../progress.ts';

export const diff: Command = {
  usage: 'diff A B [--format text|json|summary|svg] [--caveats] [--width MM] [-o FILE]',
  summary:
    'List the differences between two designs, or between a design and a configuration file, folder or ZIP archive. Elements are matched by name. Of configuration, only the facts that it holds are compared. Statements that could not be compared are listed on standard error; with --caveats, the JSON is an object that has them beside the differences. --format summary describes the change from A to B in a few sentences, with the change in downtime. --format svg, the default if the output file ends in .svg, draws it as one figure for a page of --width millimeters (default: 170), and embeds no design. Exits with 0 if there is no difference, and with 1 if there is one.',
  run: async (args) => {
    const read = readArguments(args, {
      format: { type: 'string' },
      caveats: { type: 'boolean' },
      width: { type: 'string' },
      output: { type: 'string', short: 'o' },
    });
    const [output, width] = [textOption(read, 'output'), textOption(read, 'width')];
    const isImage = read.options['format'] === undefined && /\.svg$/i.test(output ?? '');
    const format = isImage ? 'svg' : choiceOption(read, 'format', ['text', 'json', 'summary', 'svg']);
    if (width !== undefined && format !== 'svg') throw new UsageError('--width applies only to --format svg.');
    const [a, b] = read.words;
    if (a === undefined || b === undefined || read.words.length > 2)
      throw new UsageError(`Expected A and B, got ${read.words.length} paths.`);
    refuseToReplaceInput([a, b], output, 'the differences');
    const sides = [await readDesignOrConfig(a), await readDesignOrConfig(b)] as const;
    const [differences, caveats] = [findDifferences(...sides), findComparisonCaveats(...sides)];
    for (const { place, message } of caveats) printError(`${place}: Not compared as written. ${message}`);
    for (const { place, message } of sides.flatMap(({ skipped = [] }) => skipped))
      printError(`${place}: Not compared. ${message}`);
    const lines = differences.flatMap((difference) => {
      const { origin } = difference;
      return [
        describeDifference(difference, [a, b]),
        ...(origin ? [`  ${origin.file}:${origin.line}${origin.text && `: ${origin.text}`}`] : []),
      ];
    });
    const count = differences.length === 1 ? '1 difference.' : `${differences.length || 'No'} differences.`;
    const limit =
      caveats.length === 0
        ? []
        : [`The result may be incomplete: see ${caveats.map(({ place }) => place).join(', ')}.`];
    const json = read.options['caveats'] === true ? { differences, caveats } : differences;
    const print = async (): Promise<string> => {
      if (format === 'json') return `${JSON.stringify(json, null, 2)}\n`;
      if (format === 'text')
        return printLines([...(lines.length > 0 ? lines : describeIgnored(...sides)), ...limit, count]);
      const { renderInputs, summarizeInputs } = await import('#api/describeDiff.ts');
      if (format === 'svg') {
        const onWarning = (message: string): void => printError(`warning: ${message}`);
        return renderInputs(...sides, { width: width === undefined ? undefined : Number(width), onWarning });
      }
      const { changes, downtime } = summarizeInputs(...sides, (at, done) =>
        progress.show(`Analyzing ${read.words[at]}`, done),
      );
      return printLines([...changes, ...downtime, ...limit]);
    };
    await writeOutput(output, await print());
    return differences.length === 0 ? EXIT.fine : EXIT.errors;
  },
};

function printLines(lines: readonly string[]): string {
  return lines.map((line) => `${line.replace(/\p{Cc}+/gu, ' ')}\n`).join('');
}
