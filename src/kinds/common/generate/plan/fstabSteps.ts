import { textOf, type ConfigLine } from '#bundle/files/configFragment.ts';
import { type ChangeStep, type ExpectedConfig } from '#bundle/plan/changeStep.ts';
import { RELOAD_UNITS } from '#bundle/plan/installFiles.ts';
import { tableChanges, type LineChange } from '#bundle/plan/tableChanges.ts';
import type { ElementId } from '#core/model/element.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { isBelow } from '../../model/storage/dataMount.ts';
import { externalClientFields } from '../../model/storage/externalClients.ts';
import { Mount } from '../../model/elements/mount.ts';
import { Service } from '../../model/elements/service.ts';
import { isOtherVolume, successorOf } from './findMoves.ts';
import { usesBinds } from './relocationSteps.ts';
import { editCommand, fieldOf, fstabOf, isNfs, pointOf, serverAddressOf } from './fstabFields.ts';
import { otherMountChecks } from './hostChecks.ts';
import { remountSteps } from './remountSteps.ts';

/** The steps that edit a host's /etc/fstab, and whether they cover all changes to it. */
export interface FstabEdit {
  readonly path: string;
  readonly steps: readonly ChangeStep[];
  readonly expected: readonly ExpectedConfig[];
  readonly isCovered: boolean;
}

/**
 * Adds lines to /etc/fstab early. What is removed, or gets another mount point or NFS source, is unmounted while its old source
 * exists, and mounted again when the new one does. Changed options of a mount are not covered. The line of other removed storage,
 * such as a brick, stays with its data.
 */
export function fstabEdit(hostId: ElementId, context: ChangeContext): FstabEdit {
  const { before, after, manualIds } = context;
  const path = `hosts/${after.hostNames.get(hostId)}/etc/fstab`;
  // An import does not keep the bind mounts of /etc/fstab, so the design only guesses those of a service without a data directory.
  const isGuessed = ([id]: readonly ElementId[]): boolean => {
    const service = before.index.find(Service, id);
    return service !== undefined && !usesBinds(service, context) && after.index.get(id) !== undefined;
  };
  const changes = tableChanges(fstabOf(hostId, before), fstabOf(hostId, after), 2).filter(
    ({ elementIds }) => !isGuessed(elementIds),
  );
  const isOwn = ({ elementIds: [id] }: ConfigLine): boolean =>
    (before.index.find(Mount, id) ?? before.index.find(Service, id)) !== undefined;
  const old = (fstabOf(hostId, before)?.lines ?? []).filter((line) => isOwn(line) && !isGuessed(line.elementIds));
  const isManual = ({ after: line }: LineChange): boolean => manualIds.has(line?.elementIds[0] ?? '');
  const detached = withDependents(
    old.filter((line) => mustUnmount(line, changes, hostId, context)),
    old,
  );
  const isDetached = ({ before: line }: LineChange): boolean => line !== undefined && detached.includes(line);
  // An imported line may name the server by the address that changes, although the design has a name for it.
  const rewritten = detached.flatMap((line): LineChange[] =>
    before.index.design.imported && isNfs(line) && !changes.some((change) => change.before === line)
      ? [{ key: line.text.split(' ')[1] ?? '', before: line, after: line, elementIds: line.elementIds }]
      : [],
  );
  const late = [...changes.filter((change) => isDetached(change) && !isManual(change)), ...rewritten];
  const isLeft = (change: LineChange): boolean =>
    isManual(change) || (!isDetached(change) && needsRemount(change, context));
  const early = changes.filter((change) => change.after && !isDetached(change) && !isLeft(change));
  const edited = [...early, ...late];
  const text = (lines: readonly LineChange['before'][]): string => textOf(lines.flatMap((line) => line ?? []));
  const expected: ExpectedConfig = {
    title: `/etc/fstab of ${after.hostNames.get(hostId) ?? before.hostNames.get(hostId)}`,
    hostIds: [hostId],
    read: '[ ! -e /etc/fstab ] || cat /etc/fstab',
    // An imported line can name its device and options in other ways, so only its type is compared.
    toFacts: ['line_facts', '2', before.index.design.imported ? '3' : '0', ...edited.map(({ key }) => key)]
      .map(quoteShell)
      .join(' '),
    before: text(edited.map((change) => change.before)),
    after: text(edited.map((change) => change.after)),
  };
  const write: ChangeStep = {
    phase: 'files',
    stage: 'built-in',
    title: `Write ${early.map(({ key }) => key).join(', ')} to /etc/fstab`,
    impact: 'none',
    hostIds: [hostId],
    commands: [...early.map(editCommand), RELOAD_UNITS],
    check: early.map((change) => `grep -qxF -- ${quoteShell(change.after?.text ?? '')} /etc/fstab`).join(' && '),
    undo: ['restore_files', RELOAD_UNITS],
    elementIds: [],
  };
  return {
    path,
    steps: [
      ...otherMountChecks(
        [hostId],
        detached.filter(({ elementIds }) => before.index.find(Mount, elementIds[0])).map(pointOf),
        old.map(pointOf),
      ),
      ...(early.length > 0 ? [write] : []),
      ...remountSteps(hostId, detached, late, context),
    ],
    expected: edited.length > 0 ? [expected] : [],
    isCovered: !changes.some((change) => isLeft(change) && change.before),
  };
}

/** True if the line is removed or gets other storage, or if it is a bind mount or an NFS mount whose source or server address changes. */
function mustUnmount(
  line: ConfigLine,
  changes: readonly LineChange[],
  hostId: ElementId,
  context: ChangeContext,
): boolean {
  const { before, after, manualIds } = context;
  const { after: next } = changes.find((change) => change.before === line) ?? { after: line };
  if (!next) return true;
  const mount = before.index.find(Mount, line.elementIds[0]);
  if (mount && isOtherVolume(mount.sourceId, (successorOf(mount, context) ?? mount).sourceId, context)) return true;
  // Another fsid makes the handles of a client stale, and the version is negotiated only when it mounts.
  if (mount && isNfs(line) && manualIds.has(mount.sourceId ?? '') && !concernsOnlyOthers(mount, context)) return true;
  if (!isNfs(line) && !before.index.find(Service, line.elementIds[0])) return false;
  const [from, to] = [serverAddressOf(line, hostId, before), serverAddressOf(next, hostId, after)];
  return fieldOf(line, 0) !== fieldOf(next, 0) || (from !== undefined && to !== undefined && from !== to);
}

/** The lines, and those that are mounted inside one of them or from one of them. */
function withDependents(lines: readonly ConfigLine[], all: readonly ConfigLine[]): readonly ConfigLine[] {
  const found = new Set(lines);
  for (const line of found)
    for (const other of all)
      if ([pointOf(other), fieldOf(other, 0)].some((path) => isBelow(path, pointOf(line)))) found.add(other);
  return all.filter((line) => found.has(line));
}

function needsRemount({ before: from, after: to, elementIds }: LineChange, { after, changes }: ChangeContext): boolean {
  if (!from || !to) return false;
  const isChangedMount = (id: ElementId): boolean =>
    after.index.find(Mount, id) !== undefined && changes.some((change) => change.id === id && change.fields.length > 0);
  // The options that an export gives its mounts, such as the NFS version, are negotiated when they are mounted.
  return [0, 2].some((at) => fieldOf(from, at) !== fieldOf(to, at)) || isNfs(to) || elementIds.some(isChangedMount);
}

/** True if the source of a mount only gains or loses external clients. */
function concernsOnlyOthers({ sourceId }: Mount, { changes }: ChangeContext): boolean {
  const fields = changes.find(({ id }) => id === sourceId)?.fields ?? [];
  return fields.length > 0 && fields.every((field) => Object.hasOwn(externalClientFields, field));
}
