import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import { installCommands, RELOAD_UNITS } from '#bundle/plan/installFiles.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ChangeContext, ChangePart } from '#kinds/contract/kindPlanner.ts';
import { changedFiles, type FileChange } from './changedFiles.ts';
import { ownersOf } from './manualFiles.ts';

/** The units and drop-ins that only Quorate writes. */
const OWN_FILE = /^\/etc\/(?:sysctl\.d|systemd\/system(?:\/[^/]+\.d)?)\/quorate[^/]*$/;

/**
 * The steps for the changed files that no planner covers. A blank host gets its files, and Quorate's own drop-ins are replaced. Any
 * other file may have been edited on the host, so it is among the manual `edits`.
 */
export function fileSteps(
  context: ChangeContext,
  parts: readonly ChangePart[],
): { readonly steps: readonly ChangeStep[]; readonly edits: readonly FileChange[] } {
  const { before, after, blankIds, manualIds } = context;
  const open = changedFiles(before, after).filter(
    ({ hostId, path }) =>
      after.hostNames.has(hostId) &&
      !parts.some((part) => part.handlesFile(`hosts/${after.hostNames.get(hostId)}${path}`)),
  );
  const isInstalled = (change: FileChange): boolean =>
    OWN_FILE.test(change.path) || (blankIds.has(change.hostId) && !ownersOf(change).some((id) => manualIds.has(id)));
  return {
    steps: open.filter(isInstalled).flatMap((change) => installStep(change, context)),
    edits: open.filter((change) => !isInstalled(change)),
  };
}

function installStep(change: FileChange, context: ChangeContext): readonly ChangeStep[] {
  const { hostId, path, before, after } = change;
  const ownerIds = (after ?? before)?.lines.flatMap(({ elementIds }) => elementIds) ?? [];
  // The drop-ins of a removed service stay, so that it cannot start without its data.
  if (!after && path.includes('.service.d/') && ownerIds.some((id) => !context.after.index.get(id))) return [];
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
