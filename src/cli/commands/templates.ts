import { engine } from '#engine/engine.ts';
import { productionExamples } from '#templates/production/index.ts';
import { readArguments } from '../arguments.ts';
import { EXIT, type Command } from '../command.ts';
import { writeOutput } from '../io/output.ts';

export const templates: Command = {
  usage: 'templates',
  summary: 'List the IDs of the templates and production examples, one per line.',
  run: async (args) => {
    readArguments(args, {});
    await writeOutput(
      undefined,
      [...engine.templates, ...productionExamples].map((template) => `${template.id}\n`).join(''),
    );
    return EXIT.fine;
  },
};
