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

/** Commands that stop, replace or reconfigure something that runs. */
const INTRUSIVE =
  /cib.push|umount |drbd_adjust|drbdadm (?:down|detach)|corosync-cfgtool -R|gluster_change_bricks|exportfs -r/;

/** Manual steps that only give access to something new. A step that needs them fails, and harms nothing. */
const ONLY_ADMITS = /^(?:Open the ports|Change the exports)/;

/** The step that the script would run for an administrator who confirms every manual step without doing it. */
function blindStepOf({ steps, warning }) {
  const isIntrusive = ({ impact, commands }) => /interrupts|degraded/.test(impact) || INTRUSIVE.test(commands.join());
  const untested = steps.findIndex(
    ({ impact, check, title }) => impact === 'manual' && !check && !ONLY_ADMITS.test(title),
  );
  const concerned = new Set(steps.flatMap(({ impact, hosts }) => (impact === 'manual' ? hosts : [])));
  if (warning) return steps.find((step) => isIntrusive(step) && step.hosts.some((host) => concerned.has(host)));
  return untested < 0 ? undefined : steps.slice(untested).find(isIntrusive);
}

/** What is wrong with the outcome of an edit. Undefined if nothing is. */
export function faultOf(design, target, { outcome, message, plan }) {
  if (outcome === 'unverified') return message;
  const blind = plan && blindStepOf(plan);
  if (blind) return `relies on a manual step: ${blind.title}`;
  // The hosts keep the identifiers that the plan records in this file.
  const next = plan?.files.find(({ path }) => path === 'design.quorate.json');
  const reached = next ? engine.load(next.content).value : target;
  if (outcome === 'unchanged' && !design.imported && hostFilesOf(design) !== hostFilesOf(reached)) return 'no step';
  const texts = (plan?.steps ?? []).map(({ title, explanation = '', commands, manualCommands = [] }) => [
    title,
    explanation,
    [...commands, ...manualCommands].join('\n'),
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
