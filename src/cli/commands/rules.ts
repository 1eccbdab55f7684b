import { engine } from '#engine/engine.ts';
import { findRules } from '#engine/rulePages.ts';
import { describeRules, listRules } from '#formats/findings/printRules.ts';
import { choiceOption, readArguments } from '../arguments.ts';
import { EXIT, printError, type Command } from '../command.ts';
import { writeOutput } from '../io/output.ts';

export const rules: Command = {
  usage: 'rules [WORD...] [--format text|json]',
  summary:
    'List the ID, severity and title of each rule. With WORD, list only the rules that contain every word in their ID, severity, title, remedy or documentation. Synonyms such as STONITH, VIP and SPOF are recognized.',
  run: async (args) => {
    const read = readArguments(args, { format: { type: 'string' } });
    const isJson = choiceOption(read, 'format', ['text', 'json']) === 'json';
    const found = await findRules(engine.rules, read.words.join(' '));
    if (found.length === 0) {
      printError(`no rule matches "${read.words.join(' ')}". Run "quorate rules" to list all rules.`);
      return EXIT.usageError;
    }
    await writeOutput(undefined, isJson ? describeRules(found) : listRules(found));
    return EXIT.fine;
  },
};
