import { textOf } from '#bundle/files/configFragment.ts';
import { manualStep, type ChangeStep, type ExpectedConfig } from '#bundle/plan/changeStep.ts';
import { reachedTest } from '#bundle/plan/expectedName.ts';
import { tableChanges } from '#bundle/plan/tableChanges.ts';
import { facts, factsOn } from '#bundle/runbook/hostFact.ts';
import { isA } from '#core/model/element.ts';
import { quoteShell, shellCommand } from '#formats/shell.ts';
import { candidateServersOf, Mount, pathInside } from '#kinds/common/index.ts';
import type { ChangeContext, ChangePart, ElementChange } from '#kinds/contract/kindPlanner.ts';
import { Export, Filer, NfsServer } from '../../model/elements.ts';
import { exportOptions } from '../../model/exportOptions.ts';
import { clientSteps } from './clientSteps.ts';

/** The fields of an export that its line in exports(5), or its resource in the cluster, has. */
const EXPORTED = /^(?:path|clientIds|commit|rootSquash|security|subtreeCheck)$/;

/** Added, removed and changed exports. Those of a clustered kernel NFS server are resources, which the cluster's planner changes. */
export function plan(context: ChangeContext): ChangePart {
  const { before, after } = context;
  const filers = after.index
    .all(Filer)
    .filter(({ id }) => before.index.get(id))
    .map((filer) => filerEdit(filer, context));
  return {
    steps: [
      ...clientSteps(context),
      ...filers.flatMap(({ steps }) => steps),
      ...context.changes.flatMap((change) => unlistedSteps(change, context)),
      ...after.index.all(Export).flatMap((one) => {
        const old = before.index.find(Export, one.id);
        return old ? moveSteps(old, one, context) : directorySteps(one, context);
      }),
    ],
    expected: filers.flatMap(({ expected }) => expected),
    handles: ({ id }, field) => {
      const hostId = (after.index.find(Export, id) ?? before.index.find(Export, id))?.filerId;
      const isServed = [before, after].every(({ index }) => index.find(Filer, hostId) ?? index.find(NfsServer, hostId));
      return isServed && (field === undefined || field === 'statements' || EXPORTED.test(field));
    },
    handlesStep: ({ stage, elementIds: [serverId] }) =>
      stage === 'nfs-directories' && before.index.get(serverId) !== undefined,
    // A filer's own name resolution is set up on the filer.
    handlesFile: (path) =>
      filers.some(({ folder }) => path === `${folder}/etc/exports` || path === `${folder}/etc/hosts`),
  };
}

/** If version 0.3.0 has imported an export to a subnet, no edit of the design reaches its resources. */
function unlistedSteps(
  { id, after, fields }: ElementChange,
  { before, current, after: target }: ChangeContext,
): readonly ChangeStep[] {
  const old = before.index.find(Export, id);
  const mount = before.index.find(Mount, before.index.find(NfsServer, old?.filerId)?.mountId);
  const isListed = (after && (after.imported?.statements ?? old?.imported?.statements) ? target : current).managed.some(
    ({ elementIds }) => elementIds[0] === id,
  );
  if (!old?.imported || !mount || isListed || (after && !fields.some((field) => EXPORTED.test(field)))) return [];
  const { file, line } = old.imported;
  const action = isA(Export, after)
    ? `Give them the directory ${after.path} and the options ${exportOptions(after).join(',')}, which restarts them.`
    : 'Unmount it on its clients, and then stop and delete them. The data is kept.';
  const step = manualStep('last', {
    title: `${after ? 'Change' : 'Remove'} the export ${old.path} by hand`,
    explanation: `The design does not list its clients, so the plan leaves its exportfs resources (${file}:${line}) alone. ${action}`,
    hostIds: [mount.serverId],
    elementIds: [id],
  });
  return [step];
}

/** Creates the directory of a new export of a clustered server, before the cluster exports it. */
function directorySteps({ id, filerId, path }: Export, { before }: ChangeContext): readonly ChangeStep[] {
  const mount = before.index.find(Mount, before.index.find(NfsServer, filerId)?.mountId);
  if (!mount) return [];
  const isElsewhere = `! mountpoint -q ${quoteShell(mount.path)}`;
  const exists = `${isElsewhere} || [ -d ${quoteShell(path)} ]`;
  return [
    {
      phase: 'shared-storage',
      stage: 'nfs-directories',
      title: `Create the directory ${path}`,
      impact: 'none',
      explanation: `This is done on the host that has ${mount.path} mounted.`,
      hostIds: candidateServersOf(mount),
      done: exists,
      commands: [`${isElsewhere} || mkdir -p ${quoteShell(path)}`],
      check: exists,
      undo: 'The directory is kept.',
      elementIds: [id],
    },
  ];
}

/** An export keeps its fsid, so its new path must hold the same files. */
function moveSteps(
  old: Export,
  { id, name, filerId, path }: Export,
  { before, after }: ChangeContext,
): readonly ChangeStep[] {
  const [from, to] = [before, after].map(({ index }) => index.find(Mount, index.find(NfsServer, filerId)?.mountId));
  if (pathInside(old.path, from?.path ?? '/') === pathInside(path, to?.path ?? '/')) return [];
  // The copy to another server gives the files their new path.
  if (old.filerId !== filerId) return [];
  const step = manualStep('first', {
    title: `Move the files of ${name} by hand`,
    explanation: `Rename ${old.path} to ${from && to ? `${from.path}/${pathInside(path, to.path)}, on the host that has ${from.path} mounted` : path}. The plan never moves data, and would otherwise export an empty directory. Unmount it first on every client that is not in the design.`,
    hostIds: from ? candidateServersOf(from) : [filerId],
    ...(from &&
      to && {
        outcome: 'partial',
        check: shellCommand('has_copy', from.path, old.path, `${from.path}/${pathInside(path, to.path)}`),
      }),
    needs: [
      from ? facts.stopped(id) : facts.former(id),
      facts.released(id),
      ...before.index
        .by(Mount, 'sourceId', id)
        .flatMap((mount) => factsOn([mount.serverId], facts.unmounted(mount.path))),
    ],
    elementIds: [id],
  });
  return [{ ...step, phase: 'shared-storage', stage: 'nfs-directories', rank: -1 }];
}

interface FilerEdit {
  readonly folder: string;
  readonly steps: readonly ChangeStep[];
  readonly expected: readonly ExpectedConfig[];
}

/** Edits /etc/exports if the filer was imported from that file. Any other filer can be an appliance, so the step is manual. */
function filerEdit({ id, hostName, name }: Filer, { before, after }: ChangeContext): FilerEdit {
  const folder = `hosts/${hostName}`;
  const changes = tableChanges(before.files.get(`${folder}/etc/exports`), after.files.get(`${folder}/etc/exports`), 1);
  if (changes.length === 0) return { folder, steps: [], expected: [] };
  const removed = changes.flatMap((change) => (change.after ? [] : change.key));
  const exportIds = [...new Set(changes.flatMap(({ elementIds }) => elementIds.slice(0, 1)))];
  const step = {
    title: `Change the exports of ${name}`,
    hostIds: [id],
    provides: changes.flatMap((change) => change.after?.elementIds.slice(0, 1) ?? []).map(facts.element),
    removes: changes.flatMap((change) => change.before?.elementIds.slice(0, 1) ?? []).map(facts.former),
    elementIds: exportIds,
  };
  const isRemoval = removed.length === changes.length;
  if (!before.index.design.imported?.sources.includes(`exports@${hostName}`)) {
    const sentences = changes.map(({ key, after: line }) =>
      line ? `Export “${line.text}”.` : `Stop exporting ${key}, and keep its data.`,
    );
    const explanation = `${sentences.join(' ')} The notation is that of /etc/exports. The script does not log in to a filer.`;
    // A new client tests its export by mounting it.
    return {
      folder,
      steps: [manualStep(isRemoval ? 'last' : 'first', { ...step, explanation, outcome: 'tested' })],
      expected: [],
    };
  }
  const expected: ExpectedConfig = {
    title: `/etc/exports of ${hostName}`,
    hostIds: [id],
    read: 'cat /etc/exports',
    toFacts: ['line_facts', '1', '1', ...changes.map(({ key }) => key)].map(quoteShell).join(' '),
    before: textOf(changes.flatMap((change) => change.before ?? [])),
    after: textOf(changes.flatMap((change) => change.after ?? [])),
  };
  const edit: ChangeStep = {
    ...step,
    ...(isRemoval ? { phase: 'verify', stage: 'nfs-exports' } : { phase: 'shared-storage', stage: 'nfs-directories' }),
    impact: removed.length > 0 ? 'interrupts' : 'none',
    ...(removed.length > 0 && { outage: { services: removed }, explanation: 'The data is kept.' }),
    commands: [
      ...changes.flatMap(({ before: old, elementIds }) =>
        old ? [] : `mkdir -p ${quoteShell(after.index.find(Export, elementIds[0])?.path ?? '')}`,
      ),
      ...changes.map(({ key, after: line }) =>
        ['set_line', '/etc/exports', '1', key, ...(line ? [line.text] : [])].map(quoteShell).join(' '),
      ),
      'exportfs -r',
    ],
    check: reachedTest(expected),
    undo: ['restore_files', 'exportfs -r'],
  };
  return { folder, steps: [edit], expected: [expected] };
}
