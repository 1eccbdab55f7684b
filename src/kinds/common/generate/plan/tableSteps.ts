import { textOf } from '#bundle/files/configFragment.ts';
import type { ChangeStep, ExpectedConfig } from '#bundle/plan/changeStep.ts';
import { reachedTest } from '#bundle/plan/expectedName.ts';
import { tableChanges, type LineChange } from '#bundle/plan/tableChanges.ts';
import type { ElementId } from '#core/model/element.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { Mount } from '../../model/elements/mount.ts';
import { Service } from '../../model/elements/service.ts';

/** The steps that edit a host's table, and whether they cover all changes to it. */
export interface TableEdit {
  readonly path: string;
  readonly steps: readonly ChangeStep[];
  readonly expected: readonly ExpectedConfig[];
  readonly isCovered: boolean;
}

const RELOAD = '[ ! -d /run/systemd/system ] || systemctl daemon-reload';

function changesOf(
  hostId: ElementId,
  file: string,
  field: number,
  { before, after }: ChangeContext,
): readonly [string, readonly LineChange[]] {
  const path = `hosts/${after.hostNames.get(hostId)}${file}`;
  const old = before.files.get(`hosts/${before.hostNames.get(hostId)}${file}`);
  return [path, tableChanges(old, after.files.get(path), field)];
}

/** Adds and removes the lines of /etc/hosts. An imported host keeps the names that it has for an address. */
export function hostsEdit(hostId: ElementId, context: ChangeContext): TableEdit {
  const { index } = context.after;
  const [path, all] = changesOf(hostId, '/etc/hosts', 1, context);
  const hasUnknownAddress = (id: ElementId): boolean =>
    [context.before.index, index].some((side) => {
      const element = side.get(id);
      return element !== undefined && unknownFields(element, side.design).includes('ip');
    });
  const changes = all.filter(
    ({ before, after, elementIds }) =>
      elementIds.length > 0 &&
      !elementIds.some(hasUnknownAddress) &&
      !(before && after && context.before.index.design.imported),
  );
  const has = (text: string): string => `grep -qxF -- ${quoteShell(text)} /etc/hosts`;
  const step: ChangeStep = {
    phase: 'files',
    stage: 'built-in',
    title: 'Update /etc/hosts',
    impact: 'none',
    hostIds: [hostId],
    commands: changes.flatMap(({ before, after }) => [
      ...(before ? [`set_line /etc/hosts 0 ${quoteShell(before.text)}`] : []),
      ...(after ? [`set_line /etc/hosts 0 ${quoteShell(after.text)} ${quoteShell(after.text)}`] : []),
    ]),
    check: changes.map(({ before, after }) => (after ? has(after.text) : `! ${has(before?.text ?? '')}`)).join(' && '),
    undo: ['restore_files'],
    elementIds: [],
  };
  return { path, steps: changes.length > 0 ? [step] : [], expected: [], isCovered: true };
}

/**
 * Adds lines to /etc/fstab early, and removes those of removed mounts and services last. A changed mount would have to be mounted
 * again, which is not covered. The line of other removed storage, such as a brick, stays with its data.
 */
export function fstabEdit(hostId: ElementId, context: ChangeContext): TableEdit {
  const { before, after } = context;
  const [path, changes] = changesOf(hostId, '/etc/fstab', 2, context);
  const changedIds = new Set(context.changes.flatMap(({ id, fields }) => (fields.length > 0 ? id : [])));
  const sourceOf = (text = ''): string => text.split(' ', 3).join(' ');
  const needsRemount = ({ before: from, after: to, elementIds }: LineChange): boolean =>
    from !== undefined &&
    to !== undefined &&
    (sourceOf(from.text) !== sourceOf(to.text) ||
      // The options that an export gives its mounts, such as the NFS version, are negotiated when they are mounted.
      / nfs4?$/.test(sourceOf(to.text)) ||
      elementIds.some((id) => changedIds.has(id) && after.index.find(Mount, id)));
  const set = changes.filter((change) => change.after && !needsRemount(change));
  const removed = changes.filter(
    (change) =>
      !change.after && change.elementIds.some((id) => before.index.find(Mount, id) ?? before.index.find(Service, id)),
  );
  const edited = [...set, ...removed];
  const isCovered = !changes.some(needsRemount);
  if (edited.length === 0) return { path, steps: [], expected: [], isCovered };
  const text = (lines: readonly LineChange['before'][]): string => textOf(lines.flatMap((line) => line ?? []));
  const expected: ExpectedConfig = {
    title: `/etc/fstab of ${after.hostNames.get(hostId)}`,
    hostIds: [hostId],
    read: '[ ! -e /etc/fstab ] || cat /etc/fstab',
    // An imported line can name its device and options in other ways, so only its type is compared.
    toFacts: ['line_facts', '2', before.index.design.imported ? '3' : '0', ...edited.map(({ key }) => key)]
      .map(quoteShell)
      .join(' '),
    before: text(edited.map((change) => change.before)),
    after: text(edited.map((change) => change.after)),
  };
  const common = { hostIds: [hostId], impact: 'none' } as const;
  const lines = set.map((change) => change.after?.text ?? '');
  const steps: ChangeStep[] = [];
  if (set.length > 0)
    steps.push({
      ...common,
      phase: 'files',
      stage: 'built-in',
      title: `Write ${set.map(({ key }) => key).join(', ')} to /etc/fstab`,
      commands: [
        ...set.map(({ key }, at) => ['set_line', '/etc/fstab', '2', key, lines[at] ?? ''].map(quoteShell).join(' ')),
        RELOAD,
      ],
      check: lines.map((line) => `grep -qxF -- ${quoteShell(line)} /etc/fstab`).join(' && '),
      undo: ['restore_files', RELOAD],
      elementIds: [],
    });
  if (removed.length > 0) {
    const points = removed.map(({ key }) =>
      key.replace(/\\([0-7]{3})/g, (_, code: string) => String.fromCharCode(parseInt(code, 8))),
    );
    const deepestFirst = points.toSorted((a, b) => b.length - a.length).map(quoteShell);
    const isAutomatic = (at: number): boolean => !removed[at]?.before?.text.includes('noauto');
    steps.push({
      ...common,
      phase: 'clients',
      stage: 'record',
      title: `Unmount ${points.join(', ')} and update /etc/fstab`,
      impact: 'interrupts',
      outage: { services: points },
      explanation: 'The data is kept.',
      commands: [
        ...deepestFirst.map((point) => `! mountpoint -q ${point} || umount ${point}`),
        ...removed.map(({ key }) => `set_line /etc/fstab 2 ${quoteShell(key)}`),
        RELOAD,
      ],
      check: reachedTest(expected),
      undo: [
        'restore_files',
        RELOAD,
        ...points.flatMap((point, at) =>
          isAutomatic(at) ? `mountpoint -q ${quoteShell(point)} || mount ${quoteShell(point)}` : [],
        ),
      ],
      elementIds: removed.flatMap(({ elementIds }) => elementIds.slice(0, 1)),
    });
  }
  return { path, steps, expected: [expected], isCovered };
}
