import { TARGET_OS, type TargetOs } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { engine } from '#engine/engine.ts';
import { productionExamples } from '#templates/production/index.ts';
import { choiceOption, readArguments, singleArgument, textOption, UsageError } from '../arguments.ts';
import { EXIT, type Command } from '../command.ts';
import { requireDesignFileName, writeOutput } from '../io/output.ts';

export const newDesign: Command = {
  usage: 'new TEMPLATE [--target-os OS] [-o FILE]',
  summary: 'Create a design from a template or a production example.',
  run: async (args) => {
    const read = readArguments(args, { output: { type: 'string', short: 'o' }, 'target-os': { type: 'string' } });
    const id = singleArgument(read, 'TEMPLATE');
    const ready = [...engine.templates, ...productionExamples];
    const template = ready.find((candidate) => candidate.id === id);
    if (!template) {
      const known = ready.map((candidate) => candidate.id).join(', ');
      throw new UsageError(`Unknown template "${id}". Available templates: ${known}.`);
    }
    const output = textOption(read, 'output');
    requireDesignFileName(output);
    let design = engine.startFrom(template);
    if (read.options['target-os'] !== undefined) {
      const targetOs = choiceOption(read, 'target-os', Object.keys(TARGET_OS) as [TargetOs, ...TargetOs[]]);
      let count = 0;
      design = engine.setTargetOs(targetOs)(design, (type) => `${type}-new-${(count += 1)}`);
    }
    await writeOutput(output, printDesign(design));
    return EXIT.fine;
  },
};
