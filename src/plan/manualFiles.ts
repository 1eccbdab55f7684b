import { linesOf, textOf, type ConfigFile, type ConfigLine } from '#bundle/files/configFragment.ts';
import { manualStep, outcomeOf, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { facts, factsOn, type HostFact } from '#bundle/runbook/hostFact.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { shellCommand } from '#formats/shell.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import type { FileChange } from './changedFiles.ts';
import { unifiedDiff } from './unifiedDiff.ts';

const WHOLE_FILES =
  'The folder manual has the diff and the generated version of each file. Keep your other settings and your secrets.';

/**
 * Gives each file that must be edited by hand to a manual step: the one that declares the file, or else the one for the uncovered
 * changes, or else a step of its own. That step shows the diff, and tests the file.
 */
export function withManualFiles(
  steps: readonly ChangeStep[],
  edits: readonly FileChange[],
  context: ChangeContext,
): readonly ChangeStep[] {
  const providerOf = ({ name }: HostFact, hostId: string): ChangeStep | undefined =>
    steps.findLast(
      ({ impact, provides = [], hostIds }) =>
        impact === 'manual' &&
        provides.some(({ on = hostIds, ...fact }) => fact.name === name && (on === 'any' || on.includes(hostId))),
    );
  const byStep = groupBy(
    edits,
    (edit) =>
      providerOf(facts.file(edit.path), edit.hostId) ??
      (isTakenAway(edit, context) ? undefined : providerOf(facts.byHand, edit.hostId)),
  );
  const alone = groupBy(byStep.get(undefined) ?? [], (edit) => `${titleOf(edit)} ${isTakenAway(edit, context)}`);
  return [
    ...steps.map((step) => withEdits(step, byStep.get(step) ?? [], context)),
    ...[...alone.values()].map((same) => withEdits(editStep(same, context), same, context)),
  ];
}

/** The folder `manual`, which `has_edits` reads. */
export function manualFiles(edits: readonly FileChange[], { after }: ChangeContext): readonly ConfigFile[] {
  return edits.flatMap((edit) => {
    const path = `manual/${after.hostNames.get(edit.hostId)}${edit.path}`;
    return [
      { path, lines: edit.after?.lines ?? [], executable: edit.after?.executable ?? false },
      { path: `${path}.diff`, lines: linesOf(diffOf(edit)), executable: false },
    ];
  });
}

function withEdits(step: ChangeStep, edits: readonly FileChange[], { before, after }: ChangeContext): ChangeStep {
  if (edits.length === 0) return step;
  const hostIds = edits.map(({ hostId }) => hostId);
  const diffs = [...groupBy(edits, diffOf)].map(
    ([diff, same]) => `On ${same.map(({ hostId }) => after.hostNames.get(hostId)).join(', ')}:\n${diff}`,
  );
  // The script logs in to no filer, and under the current hostnames.
  const reachedIds = hostIds.filter(
    (id) =>
      after.deployment.hostIds.includes(id) && [undefined, after.hostNames.get(id)].includes(before.hostNames.get(id)),
  );
  return {
    ...step,
    explanation: `${step.explanation} ${WHOLE_FILES}`,
    diff: diffs.join('\n'),
    hostIds: [...new Set([...step.hostIds, ...hostIds])],
    outcome: outcomeOf(step),
    // A planner's test of the running system does not depend on how a file is written.
    ...(outcomeOf(step) === 'unknown' &&
      step.phase !== 'verify' && {
        check: [shellCommand('has_edits', ...new Set(edits.map(({ path }) => path))), step.check ?? []]
          .flat()
          .join(' && '),
        checkedIds: [
          ...new Set([...reachedIds, ...(step.check === undefined ? [] : (step.checkedIds ?? step.hostIds))]),
        ],
      }),
    provides: [...(step.provides ?? []), ...edits.flatMap(({ hostId, path }) => factsOn([hostId], facts.file(path)))],
  };
}

function editStep(same: readonly [FileChange, ...FileChange[]], context: ChangeContext): ChangeStep {
  const [edit] = same;
  const effect =
    edit.path === '/etc/fstab'
      ? 'takes effect when the filesystem is unmounted and mounted again'
      : 'may require a restart of the program that reads the file';
  const step = manualStep(isTakenAway(edit, context) ? 'last' : 'first', {
    title: titleOf(edit),
    explanation: isDeleted(edit)
      ? 'This host no longer needs the file. Make sure first that nothing on it still uses the file, also after a reboot.'
      : `The plan does not cover this change, which ${effect}.`,
    hostIds: [],
    elementIds: [...new Set(same.flatMap(ownersOf))],
    needs: factsOn(
      same.map(({ hostId }) => hostId),
      facts.packages,
    ),
  });
  return { ...step, rank: 1 };
}

function titleOf(edit: FileChange): string {
  return `${isDeleted(edit) ? 'Delete' : 'Edit'} ${edit.path} by hand`;
}

function diffOf({ path, before, after }: FileChange): string {
  return unifiedDiff(path, before ? textOf(before.lines) : '', after ? textOf(after.lines) : '');
}

function differingLines({ before, after }: FileChange): Record<'removed' | 'added', readonly ConfigLine[]> {
  const [old = [], now = []] = [before?.lines, after?.lines];
  const only = (lines: readonly ConfigLine[], others: readonly ConfigLine[]): readonly ConfigLine[] =>
    lines.filter(({ text }) => /^\s*[^\s#{}]/.test(text) && !others.some((other) => other.text === text));
  return { removed: only(old, now), added: only(now, old) };
}

/** The elements whose lines differ. */
export function ownersOf(change: FileChange): readonly string[] {
  const { removed, added } = differingLines(change);
  return [...removed, ...added].flatMap(({ elementIds }) => elementIds);
}

/** True if the edit can wait until the end, because it only removes what is no longer used. */
function isTakenAway(edit: FileChange, { after, manualIds }: ChangeContext): boolean {
  return (
    differingLines(edit).added.length === 0 && !ownersOf(edit).some((id) => manualIds.has(id) && after.index.get(id))
  );
}

/** True for a removed file that holds nothing else. Any other one, such as /etc/fstab, only loses the lines of the design. */
function isDeleted({ before, after }: FileChange): boolean {
  return !after && (before?.executable === true || before?.removable === true);
}
