import { engine } from '#engine/engine.ts';
import { loadRuleText } from '#engine/rulePages.ts';
import { defineCommand, EXIT, Failure, type Command } from '../command.ts';
import { writeOutput } from '../io/output.ts';

/** The most rules suggested for an unknown rule id. */
const MAX_OFFERS = 8;
/** Only this many leading letters of a word are compared, which tolerates typos after them. */
const BEGINNING = 4;

export const explain: Command = defineCommand({
  operands: ['RULE'],
  summary: 'Show the description, impact, examples, remedy and references of a rule.',
  options: {},
  run: async (_, [ruleId]) => {
    const rule = engine.rules.find(({ id }) => id === ruleId);
    const page = rule && (await loadRuleText({ ...rule, ruleId }));
    if (page === undefined) throw new Failure(`unknown rule "${ruleId}". ${offer(ruleId)}`);
    await writeOutput(undefined, page);
    return EXIT.fine;
  },
});

/** The rules whose ids and titles share the most word prefixes with the input. */
function offer(wanted: string): string {
  const words = wanted
    .toLowerCase()
    .split(/[^a-z0-9]+/)
    .map((word) => word.slice(0, BEGINNING));
  const scored = engine.rules.map(({ id, title }) => {
    const text = `${id} ${title}`.toLowerCase();
    return { id, likeness: words.filter((word) => word !== '' && text.includes(word)).length };
  });
  const best = Math.max(1, ...scored.map(({ likeness }) => likeness));
  const near = scored.flatMap(({ id, likeness }) => (likeness === best ? id : [])).slice(0, MAX_OFFERS);
  return near.length === 0 ? 'Run "quorate rules" to list all rules.' : `Similar rules: ${near.join(', ')}.`;
}
