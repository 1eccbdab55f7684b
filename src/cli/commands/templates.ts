import { engine } from '#engine/engine.ts';
import { productionExamples } from '#templates/production/index.ts';
import { defineCommand, EXIT, type Command } from '../command.ts';
import { writeOutput } from '../io/output.ts';

export const templates: Command = defineCommand({
  operands: [],
  summary: 'List the IDs of templates and production examples, one per line.',
  options: {},
  run: async () => {
    await writeOutput(
      undefined,
      [...engine.templates, ...productionExamples].map((template) => `${template.id}\n`).join(''),
    );
    return EXIT.fine;
  },
});
