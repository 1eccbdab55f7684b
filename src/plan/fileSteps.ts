import type { ConfigLine } from '#bundle/files/configFragment.ts';
import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { installCommands, RELOAD_UNITS } from '#bundle/plan/installFiles.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ChangeContext, ChangePart } from '#kinds/contract/kindPlanner.ts';
import { changedFiles, type FileChange } from './changedFiles.ts';

/** The drop-ins of services that only Quorate writes. */
const OWN_FILE = /^\/etc\/systemd\/system\/[^/]+\.d\/quorate[^/]*$/;

/**
 * The steps for the changed files that no planner covers. A blank host gets its files, and Quorate's own drop-ins are replaced. Any
 * other file may have been edited on the host, so its change is manual.
 */
export function fileSteps(context: ChangeContext, parts: readonly ChangePart[]): readonly ChangeStep[] {
  const { before, after, blankIds, manualIds } = context;
  const open = changedFiles(before, after).filter(
    ({ hostId, path }) =>
      after.hostNames.has(hostId) &&
      !parts.some((part) => part.handlesFile(`hosts/${after.hostNames.get(hostId)}${path}`)),
  );
  const isInstalled = (change: FileChange): boolean =>
    OWN_FILE.test(change.path) || (blankIds.has(change.hostId) && !ownersOf(change).some((id) => manualIds.has(id)));
  const edited = open.filter((change) => !isInstalled(change));
  return [
    ...open.filter(isInstalled).flatMap((change) => installStep(change, context)),
    ...[...groupBy(edited, (change) => change.path + describeEdit(change)).values()].map((same): ChangeStep => {
      const [{ path }] = same;
      const step = manualStep(differingLines(same[0]).added.length === 0 ? 'last' : 'first', {
        title: `${isDeleted(same[0]) ? 'Delete' : 'Edit'} ${path} by hand`,
        explanation: describeEdit(same[0]),
        hostIds: same.map(({ hostId }) => hostId),
        elementIds: [...new Set(same.flatMap(ownersOf))],
        needs: [facts.packages],
        provides: [facts.file(path)],
      });
      return { ...step, rank: 1 };
    }),
  ];
}

function installStep(change: FileChange, context: ChangeContext): readonly ChangeStep[] {
  const { hostId, path, before, after } = change;
  const ownerIds = (after ?? before)?.lines.flatMap(({ elementIds }) => elementIds) ?? [];
  // The drop-ins of a removed service stay, so that it cannot start without its data.
  if (!after && ownerIds.some((id) => !context.after.index.get(id))) return [];
  const word = quoteShell(path);
  const commands = after ? installCommands(after) : [`keep_file ${word}`, `rm -f ${word}`];
  // An imported host has the drop-in only if a bundle has set it up.
  const mayLack = before !== undefined && context.before.index.design.imported !== undefined;
  const step: ChangeStep = {
    phase: 'files',
    stage: 'built-in',
    title: `${!after ? 'Remove' : before ? 'Update' : 'Install'} ${path}`,
    impact: 'none',
    hostIds: [hostId],
    ...(mayLack && { done: `[ ! -e ${word} ]` }),
    commands: [...commands, RELOAD_UNITS],
    ...(!mayLack && { check: `[ ${after ? '' : '! '}-e ${word} ]` }),
    undo: ['restore_files', RELOAD_UNITS],
    needs: [...new Set(ownerIds)].filter((id) => context.stoppedIds.has(id)).map(facts.stopped),
    provides: [facts.file(path)],
    elementIds: [],
  };
  return [step];
}

function differingLines({ before, after }: FileChange): Record<'removed' | 'added', readonly ConfigLine[]> {
  const [old = [], now = []] = [before?.lines, after?.lines];
  const only = (lines: readonly ConfigLine[], others: readonly ConfigLine[]): readonly ConfigLine[] =>
    lines.filter(({ text }) => /^\s*[^\s#{}]/.test(text) && !others.some((other) => other.text === text));
  return { removed: only(old, now), added: only(now, old) };
}

function ownersOf(change: FileChange): readonly string[] {
  const { removed, added } = differingLines(change);
  return [...removed, ...added].flatMap(({ elementIds }) => elementIds);
}

/** True for a removed file that holds nothing else. Any other one, such as /etc/fstab, only loses the lines of the design. */
function isDeleted({ before, after }: FileChange): boolean {
  return !after && (before?.executable === true || before?.removable === true);
}

function describeEdit(change: FileChange): string {
  const { path, after } = change;
  const { removed, added } = differingLines(change);
  const list = (verb: string, lines: readonly ConfigLine[]): string =>
    lines.length === 0 ? '' : `${verb} ${lines.map(({ text }) => `“${text.trim()}”`).join(', ')}. `;
  if (isDeleted(change))
    return 'This host no longer needs the file. Make sure first that nothing on it still uses the file, also after a reboot.';
  // Single lines, without their braces and their order, do not describe a script.
  const edit = after?.executable
    ? 'Copy the file from the bundle of the target.'
    : `${list('Remove', removed)}${list('Add', added)}The bundle of the target has the whole file.`;
  const effect =
    path === '/etc/fstab'
      ? 'takes effect when the filesystem is unmounted and mounted again'
      : 'may require a restart of the program that reads the file';
  return `${edit} The plan does not cover this change, which ${effect}.`;
}
