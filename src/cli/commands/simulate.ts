import { simulateDesign } from '../../api/simulateDesign.ts';
import { importCaveat } from '../../engine/importCaveat.ts';
import { listOption, readArguments, singleArgument } from '../arguments.ts';
import { EXIT, printError, type Command } from '../command.ts';
import { readDesignFile } from '../io/input.ts';
import { writeOutput } from '../io/output.ts';
import { progress } from '../progress.ts';

export const simulate: Command = {
  name: 'simulate',
  alias: 'tell',
  usage: 'simulate FILE [--fail NAME[,NAME]]',
  summary:
    'Describe the status of a design: where the data is stored and where each service runs. With --fail, simulate the failure of the specified elements in order. Alias: tell.',
  run: async (args) => {
    const read = readArguments(args, { fail: { type: 'string' } });
    const { design } = await readDesignFile(singleArgument(read, 'FILE'));
    const caveat = importCaveat(design);
    if (caveat !== undefined) printError(caveat);
    progress.show('Simulating');
    await writeOutput(undefined, simulateDesign(design, { fail: listOption(read, 'fail') }).report);
    return EXIT.fine;
  },
};
