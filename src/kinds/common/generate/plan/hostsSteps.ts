import type { ConfigFile, ConfigLine } from '#bundle/files/configFragment.ts';
import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { ElementId } from '#core/model/element.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';

/** The lines of a host's /etc/hosts that the design has, without those whose name or address an import lacks. */
export function knownNames(hostId: ElementId, { files, hostNames, index }: ChangeSide): readonly ConfigLine[] {
  const isKnown = (id: ElementId): boolean => {
    const element = index.get(id);
    return !element || !unknownFields(element, index.design).some((field) => field === 'ip' || field === 'hostName');
  };
  const lines = files.get(`hosts/${hostNames.get(hostId)}/etc/hosts`)?.lines ?? [];
  return lines.filter(
    ({ text, elementIds }) => /^[^#\s]/.test(text) && elementIds.length > 0 && elementIds.every(isKnown),
  );
}

/** The generated /etc/hosts for the runbook's steps that read it, without the stand-ins for unknown addresses. */
export function knownHostsFile(hostId: ElementId, side: ChangeSide): readonly ConfigFile[] {
  const file = side.files.get(`hosts/${side.hostNames.get(hostId)}/etc/hosts`);
  return file ? [{ ...file, lines: knownNames(hostId, side) }] : [];
}

/**
 * Adds the new names to /etc/hosts first, and removes the old ones last. In between, the hosts that join and those that leave know
 * each other. An imported host keeps the names that it has for an address.
 */
export function hostsSteps(hostId: ElementId, context: ChangeContext): readonly ChangeStep[] {
  const { before, after, blankIds, leavingIds } = context;
  const peerOf = ({ deployment, ...side }: ChangeSide): ElementId =>
    deployment.hostIds.find((id) => knownNames(id, { ...side, deployment }).length > 0) ?? '';
  const isLeaving = leavingIds.has(hostId);
  const old = knownNames(hostId, before);
  const now = knownNames(isLeaving ? peerOf(after) : hostId, after);
  const overlaps = (line: ConfigLine, others: readonly ConfigLine[], field?: number): boolean =>
    others.some(({ text }) =>
      text.split(' ').some((word, at) => (field ?? at) === at && line.text.split(' ')[at] === word),
    );
  const isKept = (line: ConfigLine, others: readonly ConfigLine[]): boolean =>
    others.some(({ text }) => text === line.text) ||
    (before.index.design.imported !== undefined && overlaps(line, others, 0));
  const isLeavingLine = (line: ConfigLine): boolean =>
    line.elementIds.some((id) => leavingIds.has(id)) && !overlaps(line, now);
  const passing = blankIds.has(hostId) ? knownNames(peerOf(before), before).filter(isLeavingLine) : [];
  // A host that leaves only learns of the ones that join.
  const added = now.filter((line) => !isKept(line, old) && !(isLeaving && overlaps(line, old)));
  const gone = isLeaving ? [] : old.filter((line) => !isKept(line, now));
  const replaced = gone.filter((line) => overlaps(line, added));
  const removed = [...gone.filter((line) => !replaced.includes(line)), ...passing];
  const step = (
    title: string,
    adds: readonly ConfigLine[],
    removes: readonly ConfigLine[],
  ): readonly Omit<ChangeStep, 'phase' | 'stage'>[] => {
    const [present, absent] = [adds, removes].map((lines) => lines.map(({ text }) => quoteShell(text)));
    const commands = [
      ...(absent ?? []).map((line) => `set_line /etc/hosts 0 ${line}`),
      ...(present ?? []).map((line) => `set_line /etc/hosts 0 ${line} ${line}`),
    ];
    const check = [
      ...(absent ?? []).map((line) => `! grep -qxF -- ${line} /etc/hosts`),
      ...(present ?? []).map((line) => `grep -qxF -- ${line} /etc/hosts`),
    ].join(' && ');
    const common = { impact: 'none', hostIds: [hostId], undo: ['restore_files'], elementIds: [] } as const;
    return commands.length > 0 ? [{ ...common, title, commands, check }] : [];
  };
  return [
    ...step('Update /etc/hosts', [...added, ...passing], replaced).map((one): ChangeStep => ({
      ...one,
      phase: 'files',
      stage: 'built-in',
      provides: [facts.names],
      removes: replaced.map(({ text }) => ({ name: `name ${text}` })),
    })),
    ...step('Remove the names that are no longer used from /etc/hosts', [], removed).map((one): ChangeStep => ({
      ...one,
      phase: 'clients',
      stage: 'record',
      rank: 9,
      removes: [facts.names],
    })),
  ];
}
