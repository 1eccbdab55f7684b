import { describeDifference, findComparisonCaveats, findDifferences } from '#engine/findDifferences.ts';
import { choiceOption, readArguments, UsageError } from '../arguments.ts';
import { EXIT, printError, type Command } from '../command.ts';
import { readDesignOrConfig } from '../io/givenFiles.ts';
import { writeOutput } from '../io/output.ts';

export const diff: Command = {
  usage: 'diff A B [--format text|json] [--caveats]',
  summary:
    'List the differences between two designs, or between a design and a configuration file, folder or ZIP archive. Elements are matched by name. Of configuration, only the facts that it holds are compared. Statements that could not be compared are listed on standard error; with --caveats, the JSON is an object that has them beside the differences. Exits with 0 if there is no difference, and with 1 if there is one.',
  run: async (args) => {
    const read = readArguments(args, { format: { type: 'string' }, caveats: { type: 'boolean' } });
    const format = choiceOption(read, 'format', ['text', 'json']);
    const [a, b] = read.words;
    if (a === undefined || b === undefined || read.words.length > 2)
      throw new UsageError(`Expected A and B, got ${read.words.length} paths.`);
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
    const text = [...lines, ...limit, count].map((line) => `${line.replace(/\p{Cc}+/gu, ' ')}\n`).join('');
    await writeOutput(undefined, format === 'json' ? `${JSON.stringify(json, null, 2)}\n` : text);
    return differences.length === 0 ? EXIT.fine : EXIT.errors;
  },
};
