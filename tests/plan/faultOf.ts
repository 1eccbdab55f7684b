import { textOf } from '../../src/bundle/files/configFragment.ts';
import { memoize } from '../../src/core/lazy.ts';
import { engine } from '../../src/engine/engine.ts';
import { generateSide } from '../../src/plan/changeContext.ts';

const DESTRUCTIVE = /mkfs|wipefs|create-md|lvreduce|lvremove|primary --force|remove-brick|volume delete/;

/** What a step with one of those commands must have tested. */
const GUARDED = /need_empty|drbd_need_/;

/** The stand-ins for values that an import lacks. */
const PLACEHOLDER = /\/unknown|\bunknown\d|\.invalid\b|\b198\.1[89]\.\d+\.\d+|\b30{20}/;

const hostFilesOf = memoize((design) =>
  [...generateSide(design).files.values()]
    .filter(({ path }) => /^hosts\/[^/]+\/etc\/|cib\.xml$/.test(path))
    .map(({ path, lines }) => path + textOf(lines.filter(({ text }) => !/^\s*(?:#|<!--)/.test(text))))
    .join(''),
);

/** What is wrong with the outcome of an edit. Undefined if nothing is. */
export function faultOf(design, target, { outcome, message, plan }) {
  if (outcome === 'unverified') return message;
  // The hosts keep the identifiers that the plan records in this file.
  const next = plan?.files.find(({ path }) => path === 'design.quorate.json');
  const reached = next ? engine.load(next.content).value : target;
  if (outcome === 'unchanged' && !design.imported && hostFilesOf(design) !== hostFilesOf(reached)) return 'no step';
  const texts = (plan?.steps ?? []).map(({ title, explanation, commands }) => [
    title,
    explanation,
    commands.join('\n'),
  ]);
  const isOnNewStorage =
    Object.keys(target.elements).some((id) => !design.elements[id]) ||
    plan?.steps.some(({ title }) => title.endsWith(' is empty'));
  if (
    texts.some(
      ([, , code]) =>
        DESTRUCTIVE.test(code) && !(isOnNewStorage && (GUARDED.test(code) || code.includes('primary --force'))),
    )
  )
    return 'destroys data';
  if (
    !isOnNewStorage &&
    texts.some(([title, explanation]) => title.startsWith('By hand: Create') && explanation.includes('Destroys'))
  )
    return 'asks to destroy data';
  return PLACEHOLDER.exec(JSON.stringify(plan?.steps ?? []))?.[0];
}
