import { engine } from '#engine/engine.ts';
import { findRules } from '#engine/rulePages.ts';
import { describeRules, listRules } from '#formats/findings/printRules.ts';
import { defineCommand, EXIT, printError, type Command } from '../command.ts';
import { writeOutput } from '../io/output.ts';
import { TEXT_OR_JSON } from '../sharedOptions.ts';

export const rules: Command = defineCommand({
  operands: ['[WORD…]'],
  summary: 'List the ID, severity and title of each rule that contains every WORD.',
  details: 'Remedies and documentation are searched too, with synonyms such as STONITH, VIP and SPOF.',
  options: { format: TEXT_OR_JSON },
  run: async ({ format }, words) => {
    const found = await findRules(engine.rules, words.join(' '));
    if (found.length === 0) {
      printError(`no rule matches "${words.join(' ')}". Run "quorate rules" to list all rules.`);
      return EXIT.usageError;
    }
    await writeOutput(undefined, format === 'json' ? describeRules(found) : listRules(found));
    return EXIT.fine;
  },
});
