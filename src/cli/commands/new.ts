import { printDesign } from '#core/model/printDesign.ts';
import { engine } from '#engine/engine.ts';
import { productionExamples } from '#templates/production/index.ts';
import { defineCommand, EXIT, type Command } from '../command.ts';
import { requireDesignFileName, writeOutput } from '../io/output.ts';
import { UsageError } from '../options.ts';
import { OS, OUTPUT } from '../sharedOptions.ts';

export const newDesign: Command = defineCommand({
  operands: ['TEMPLATE'],
  summary: 'Create a design from a template or a production example.',
  options: { 'target-os': OS, output: OUTPUT },
  run: async ({ 'target-os': targetOs, output }, [id]) => {
    const ready = [...engine.templates, ...productionExamples];
    const template = ready.find((candidate) => candidate.id === id);
    if (!template) {
      const known = ready.map((candidate) => candidate.id).join(', ');
      throw new UsageError(`Unknown template "${id}". Available templates: ${known}.`);
    }
    requireDesignFileName(output);
    let design = engine.startFrom(template);
    if (targetOs !== undefined) {
      let count = 0;
      design = engine.setTargetOs(targetOs)(design, (type) => `${type}-new-${(count += 1)}`);
    }
    await writeOutput(output, printDesign(design));
    return EXIT.fine;
  },
});
