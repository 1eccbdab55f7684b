import {
  describeDifference,
  describeIgnored,
  findComparisonCaveats,
  findDifferences,
} from '#engine/findDifferences.ts';
import { defineCommand, EXIT, printError, type Command } from '../command.ts';
import { readDesignOrConfig } from '../io/givenFiles.ts';
import { printJson, refuseToReplaceInput, writeOutput } from '../io/output.ts';
import { progress } from '../progress.ts';
import { choice, number } from '../options.ts';
import { OUTPUT } from '../sharedOptions.ts';

export const diff: Command = defineCommand({
  operands: ['A', 'B'],
  summary: 'List the differences between designs, or configuration files, folders or ZIP archives.',
  details:
    'Elements are matched by name. Of configuration, only the facts that it holds are compared; other statements are listed on standard error. Exits with 1 if there is a difference.',
  options: {
    format: choice(
      ['text', 'json', 'summary', 'svg'],
      'Set the format: summary has sentences with the change in downtime, and svg (the default for -o NAME.svg) embeds no design.',
    ),
    width: number('MM', 'Fit the figure to this page width (default: 170).'),
    output: OUTPUT,
  },
  only: { 'to SVG': ['width'] },
  run: async ({ output, width, format = /\.svg$/i.test(output ?? '') ? 'svg' : 'text' }, [a, b], refuseUnless) => {
    refuseUnless({ 'to SVG': format === 'svg' });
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
    const print = async (): Promise<string> => {
      if (format === 'json') return printJson({ differences, caveats });
      if (format === 'text')
        return printLines([...(lines.length > 0 ? lines : describeIgnored(...sides)), ...limit, count]);
      const { renderInputs, summarizeInputs } = await import('#api/describeDiff.ts');
      if (format === 'svg') {
        const onWarning = (message: string): void => printError(`warning: ${message}`);
        return renderInputs(...sides, { width, onWarning });
      }
      const { changes, downtime } = summarizeInputs(...sides, (at, done) =>
        progress.show(`Analyzing ${[a, b][at]}`, done),
      );
      return printLines([...changes, ...downtime, ...limit]);
    };
    await writeOutput(output, await print());
    return differences.length === 0 ? EXIT.fine : EXIT.errors;
  },
});

function printLines(lines: readonly string[]): string {
  return lines.map((line) => `${line.replace(/\p{Cc}+/gu, ' ')}\n`).join('');
}
