import { type ConfigLine } from '#bundle/files/configFragment.ts';
import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { RELOAD_UNITS } from '#bundle/plan/installFiles.ts';
import { type LineChange } from '#bundle/plan/tableChanges.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { ElementId } from '#core/model/element.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { candidateServersOf, dataMountOf } from '../../model/storage/dataMount.ts';
import { Mount } from '../../model/elements/mount.ts';
import { Service } from '../../model/elements/service.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import { servicesIn } from '../../model/services/servicesOn.ts';
import { usesBinds } from './relocationSteps.ts';
import { editCommand, fieldOf, fstabOf, isNfs, pointOf, serverAddressOf } from './fstabFields.ts';
import { configuredServices } from '../../model/services/configuredServices.ts';

/** Unmounts lines of /etc/fstab while their services are stopped, makes the edits, and mounts those that stay again. */
export function remountSteps(
  hostId: ElementId,
  detached: readonly ConfigLine[],
  edits: readonly LineChange[],
  context: ChangeContext,
): readonly ChangeStep[] {
  const { before, after } = context;
  if (detached.length === 0) return [];
  const ownerIds = [...new Set(detached.flatMap(({ elementIds }) => elementIds.slice(0, 1)))];
  const mounts = ownerIds.flatMap((id) => before.index.find(Mount, id) ?? []);
  const users = [...ownerIds, ...mounts.flatMap((mount) => servicesIn(mount, before.index).map(({ id }) => id))];
  // An import may not know where a service has its data, so that could be on any mount.
  const suspects = (mounts.length > 0 ? configuredServices(before.index) : []).filter(
    (one) =>
      !usesBinds(one, context) &&
      candidateServersOf(one).includes(hostId) &&
      !dataMountOf(one, hostId, before.index) &&
      after.index.get(one.id),
  );
  const stopped = [...new Set([...users, ...suspects.map(({ id }) => id)])]
    .filter((id) => after.index.find(Service, id))
    .map(facts.stopped);
  const sourcesIn = (side: ChangeSide): readonly ElementId[] => {
    const { index } = side;
    const sources = ownerIds.flatMap((id) => index.get(index.find(Mount, id)?.sourceId) ?? []);
    const ips = detached.filter(isNfs).map((line) => serverAddressOf(line, hostId, side));
    const addresses = index.all(FloatingAddress).filter(({ ip }) => ips.includes(ip));
    const servers = ips.length > 0 ? sources.flatMap((one) => index.parentOf(one) ?? []) : [];
    return [...sources, ...servers, ...addresses].map(({ id }) => id);
  };
  const isAutomatic = (line: ConfigLine): boolean => !fieldOf(line, 3).split(',').includes('noauto');
  const mount = (line: ConfigLine): string =>
    `mountpoint -q ${quoteShell(pointOf(line))} || mount ${quoteShell(pointOf(line))}`;
  const unmountAll = (lines: readonly ConfigLine[]): readonly string[] =>
    lines
      .toReversed()
      .map((line) => `! mountpoint -q ${quoteShell(pointOf(line))} || umount ${quoteShell(pointOf(line))}`);
  // Bind mounts come after the mounts that hold their data.
  const inOrder = (lines: readonly ConfigLine[]): readonly ConfigLine[] =>
    lines.toSorted(
      (a, b) =>
        Number(fieldOf(a, 2) === 'none') - Number(fieldOf(b, 2) === 'none') || pointOf(a).length - pointOf(b).length,
    );
  const old = inOrder(detached);
  const now = inOrder(
    (fstabOf(hostId, after)?.lines ?? []).filter(({ elementIds: [id = ''] }) => ownerIds.includes(id)),
  );
  const returning = now.filter(isAutomatic);
  const points = old.map(pointOf);
  const common = { hostIds: [hostId], elementIds: ownerIds } as const;
  const unmount: ChangeStep = {
    ...common,
    ...(now.length > 0 ? { phase: 'cluster', stage: 'data-check' } : { phase: 'clients', stage: 'record' }),
    title: `Unmount ${points.join(', ')}${edits.length > 0 ? ' and update /etc/fstab' : ''}`,
    impact: 'interrupts',
    outage: { services: points },
    explanation: now.length > 0 ? 'A later step mounts the data again.' : 'The data is kept.',
    commands: [...unmountAll(old), ...edits.map(editCommand), RELOAD_UNITS],
    check: points.map((point) => `! mountpoint -q ${quoteShell(point)}`).join(' && '),
    undo: ['restore_files', RELOAD_UNITS, ...old.filter(isAutomatic).map(mount)],
    needs: [...stopped, ...sourcesIn(before).map(facts.former)],
    provides: points.map(facts.unmounted),
    removes: [...points.map(facts.mount), ...ownerIds.map(facts.former)],
  };
  const again: ChangeStep = {
    ...common,
    phase: 'clients',
    stage: 'mounts',
    title: `Mount ${returning.map(pointOf).join(', ')} again`,
    impact: 'none',
    commands: returning.flatMap((line) => [`mkdir -p ${quoteShell(pointOf(line))}`, mount(line)]),
    check: returning.map((line) => `mountpoint -q ${quoteShell(pointOf(line))}`).join(' && '),
    undo: unmountAll(now),
    needs: [...points.map(facts.unmounted), facts.names, ...stopped, ...sourcesIn(after).map(facts.element)],
  };
  const gone = points.filter((point) => !now.some((line) => pointOf(line) === point));
  const review = manualStep('first', {
    title: `Check by hand whether a service uses ${gone.join(', ')}`,
    explanation: `The imported files do not show where ${suspects.map(({ name }) => name).join(', ')} store their data. Correct every path under this mount point in their configuration, their bind mounts and their systemd drop-ins.`,
    hostIds: [hostId],
    outcome: 'partial',
    check: gone.map((point) => `is_unreferenced ${quoteShell(point)}`).join(' && '),
    needs: [...stopped, ...gone.map(facts.mount)],
    elementIds: [],
  });
  return [
    ...(gone.length > 0 && suspects.length > 0 ? [{ ...review, phase: 'cluster', stage: 'data-check' } as const] : []),
    unmount,
    ...(returning.length > 0 ? [again] : []),
  ];
}
