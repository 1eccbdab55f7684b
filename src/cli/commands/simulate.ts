import { simulateDesign } from '#api/simulateDesign.ts';
import { describeCaveat } from '#core/simulation/caveat.ts';
import { choiceOption, listOption, readArguments, singleArgument } from '../arguments.ts';
import { EXIT, printError, type Command } from '../command.ts';
import { readSimulatedDesign } from '../io/input.ts';
import { writeOutput } from '../io/output.ts';
import { progress } from '../progress.ts';

export const simulate: Command = {
  alias: 'tell',
  usage:
    'simulate FILE [--fail NAME[,NAME]] [--isolate NAME[,NAME]] [--take-over NAME[,NAME]] [--repaired] [--format text|json]',
  summary:
    'Describe the status of a design: where the data is stored and where each service runs. With --fail, simulate the failure of the specified elements in order. With --isolate, first cut a server or location off from the network while it keeps running, or cut two off only from each other. With --take-over, then stop production and start these standbys. --repaired starts without the faults that an imported status shows. Alias: tell.',
  run: async (args) => {
    const read = readArguments(args, {
      fail: { type: 'string' },
      isolate: { type: 'string' },
      'take-over': { type: 'string' },
      repaired: { type: 'boolean' },
      format: { type: 'string' },
    });
    const format = choiceOption(read, 'format', ['text', 'json']);
    const design = await readSimulatedDesign(singleArgument(read, 'FILE'), read);
    progress.show('Simulating');
    const simulation = simulateDesign(design, {
      fail: listOption(read, 'fail'),
      isolate: listOption(read, 'isolate'),
      takeOver: listOption(read, 'take-over'),
    });
    if (format === 'text') for (const caveat of simulation.caveats) printError(describeCaveat(caveat));
    await writeOutput(undefined, format === 'json' ? `${JSON.stringify(simulation, null, 2)}\n` : simulation.report);
    return EXIT.fine;
  },
};
