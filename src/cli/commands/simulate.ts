import { simulateDesign } from '#api/simulateDesign.ts';
import { describeCaveat } from '#core/simulation/caveat.ts';
import { defineCommand, EXIT, printError, type Command } from '../command.ts';
import { readSimulatedDesign } from '../io/input.ts';
import { printJson, writeOutput } from '../io/output.ts';
import { progress } from '../progress.ts';
import { list } from '../options.ts';
import { FAIL, ISOLATE, REPAIRED, TEXT_OR_JSON } from '../sharedOptions.ts';

export const simulate: Command = defineCommand({
  operands: ['FILE'],
  summary: 'Describe where the data is stored and where each service runs.',
  options: {
    fail: FAIL,
    isolate: ISOLATE,
    'take-over': list('NAME,…', 'After the failures, stop production and start these standbys.'),
    repaired: REPAIRED,
    format: TEXT_OR_JSON,
  },
  run: async ({ fail, isolate, 'take-over': takeOver, repaired, format = 'text' }, [path]) => {
    const design = await readSimulatedDesign(path, repaired);
    progress.show('Simulating');
    const simulation = simulateDesign(design, { fail, isolate, takeOver });
    if (format === 'text') for (const caveat of simulation.caveats) printError(describeCaveat(caveat));
    await writeOutput(undefined, format === 'json' ? printJson(simulation) : simulation.report);
    return EXIT.fine;
  },
});
