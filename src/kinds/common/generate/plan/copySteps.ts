import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { facts, factsOn } from '#bundle/runbook/hostFact.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { quoteShell, shellCommand } from '#formats/shell.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { Mount } from '../../model/elements/mount.ts';
import { Service } from '../../model/elements/service.ts';
import { rawDeviceOf } from '../../model/storage/logicalVolumes.ts';
import { servicesIn } from '../../model/services/servicesOn.ts';
import { volumeGroupOn } from '../../model/storage/volumeGroups.ts';
import { volumeOf } from '../../model/storage/volumeOf.ts';
import type { Move } from './findMoves.ts';
import { isInPacemaker } from './unitSteps.ts';

/** The copy of a volume. Before it, its writers stop and its clients unmount. The switch to the new storage follows it. */
export function copySteps(move: Move, context: ChangeContext): readonly ChangeStep[] {
  const { before, after } = context;
  const { holders, fromId, toId } = move;
  const mounts = holders.filter((one) => isA(Mount, one));
  const exports = before.index.elements.filter(
    (one) => one.type === 'export' && (holders.includes(one) || before.paths.restsOn(one.id).includes(fromId)),
  );
  const clients = exports.flatMap(({ id }) => before.index.by(Mount, 'sourceId', id));
  const servers = mounts.length > 0 ? exports.flatMap((one) => before.index.parentOf(one) ?? []) : [];
  const writers = [
    ...holders.filter((one) => isA(Service, one)),
    ...[...mounts, ...clients]
      .flatMap((mount) => servicesIn(mount, before.index))
      .filter(({ id }) => after.index.get(id)),
    ...[...exports, ...servers, ...clients].filter(({ id }) => isInPacemaker(id, before)),
  ];
  const [holder] = holders;
  const isOnHosts = isA(Mount, holder) || isA(Service, holder);
  const step = manualStep('first', {
    title: `Copy the data of ${isA(Mount, holder) ? holder.path : holder.name} to its new storage by hand`,
    explanation: `The plan never moves data. Nothing may write to it from now until the switch, including clients that are not in the design. ${howToCopy(move, context)}${copyAdvice(fromId, toId, context)}`,
    hostIds: isOnHosts ? candidateServersOf(holder) : [],
    needs: [
      facts.byHand,
      ...volumeOf(toId, after.paths).map(facts.prepared),
      ...writers.map(({ id }) => facts.stopped(id)),
      ...exports.map(({ id }) => facts.released(id)),
      ...clients.flatMap((mount) => factsOn(candidateServersOf(mount), facts.unmounted(mount.path))),
      ...holders.flatMap(({ id }) => (isOnHosts || !isInPacemaker(id, before) ? facts.former(id) : [])),
      ...(after.index.get(toId)?.type === 'export' && !isInPacemaker(toId, after) ? [facts.element(toId)] : []),
    ],
    provides: exports.map(({ id }) => facts.element(id)),
    elementIds: holders.map(({ id }) => id),
  });
  const placed = { ...step, phase: 'cluster', stage: 'data-check', rank: 1, outcome: 'unknown' } as const;
  if (!isA(Mount, holder)) return [{ ...placed, copies: { fromId, toId } }];
  const test = shellCommand('has_copy', holder.path, holder.path, TEMPORARY);
  return [
    {
      ...placed,
      copies: { fromId, toId },
      check: `! mountpoint -q ${quoteShell(holder.path)} || { mountpoint ${TEMPORARY} && ${test}; }`,
    },
    {
      ...placed,
      rank: 2,
      outcome: 'partial',
      title: `Unmount the copy of ${holder.path} by hand`,
      explanation: mounting(toId, after)[1],
      check: `! mountpoint -q ${TEMPORARY}`,
      provides: [],
    },
  ];
}

function howToCopy({ holders: [holder], fromId, toId }: Move, { before, after }: ChangeContext): string {
  if (isA(Mount, holder))
    return `Work on the host that has ${holder.path} mounted. ${mounting(toId, after)[0]} Copy the files with rsync -aHAXx --numeric-ids ${holder.path}/ ${TEMPORARY}/. Leave both mounted, so that the script can compare them.`;
  if (!isA(Service, holder)) {
    const [from, to] = [pathOf(fromId, before), pathOf(toId, after)].map((path) => path?.device ?? holder.name);
    return `Copy the files from ${from === to ? 'the old filesystem of the export to its new one' : `${from} to ${to}`}, as rsync -aHAX --numeric-ids does for root.`;
  }
  const deviceIn = (storageId: ElementId, { index, paths }: ChangeSide): string => {
    const service = index.find(Service, holder.id) ?? holder;
    return rawDeviceOf(
      service,
      service.rawVolumes?.findIndex((row) => row.storageId === storageId) ?? 0,
      service.serverId,
      paths,
    );
  };
  const copy = `Copy the device with dd if=${deviceIn(fromId, before)} of=${deviceIn(toId, after)} bs=4M conv=fsync, which overwrites the new one.`;
  return `Work on the host that ran ${holder.name}. ${activation(toId, after).join(copy)}`;
}

/** What applies to every copy, as further sentences. */
export function copyAdvice(
  fromId: ElementId | undefined,
  toId: ElementId | undefined,
  { before, after }: ChangeContext,
): string {
  const isSquashed = [pathOf(fromId ?? '', before), pathOf(toId ?? '', after)].some(
    (path) => path?.share?.squashesRoot,
  );
  return [
    isSquashed &&
      ' Under root_squash, a client can neither read private files nor set owners. Export with no_root_squash to the host that copies, until the copy has been tested.',
    ' Keep the old data until you have tested the new place.',
    before.index.design.imported &&
      before.paths.needs(fromId).length > 0 &&
      ' Imported constraints on the old storage stay until a plan removes that storage, so do not stop it before.',
  ]
    .filter((text) => typeof text === 'string')
    .join('');
}

/** The directory on which new storage is mounted for a copy. */
export const TEMPORARY = '/mnt/quorate-copy';

type Around = readonly [before: string, after: string];

/** Instructions that mount storage which no cluster runs yet, and release it after the work. */
export function mounting(storageId: ElementId, side: ChangeSide): Around {
  const { device = 'the new storage', fstype, share } = pathOf(storageId, side) ?? {};
  const format = share ? '' : `If ${device} is still empty, create its ${fstype ?? 'new'} filesystem. `;
  const [start, stop] = activation(storageId, side);
  return [
    `${start}${format}Run mount${fstype ? ` -t ${fstype}` : ''} ${device} ${TEMPORARY}, after creating that directory.`,
    `Unmount ${TEMPORARY}.${stop}`,
  ];
}

function activation(storageId: ElementId, { index, paths, managed }: ChangeSide): Around {
  const resources = paths
    .needs(storageId)
    .flatMap(({ managedId }) => managed.find(({ id }) => id === managedId)?.parameters['drbd_resource'] ?? []);
  const groups = volumeOf(storageId, paths)
    .slice(0, 2)
    .flatMap((id) => volumeGroupOn(index.get(id)) || []);
  const commands = [
    ...resources.map((name) => [`drbdadm primary ${name}`, `drbdadm secondary ${name}`]),
    ...groups.map((name) => [`vgchange -ay ${name}`, `vgchange -an ${name}`]),
  ];
  if (commands.length === 0) return ['', ''];
  return [
    `Run ${commands.map(([start]) => start).join(' and ')}. `,
    ` Unless the cluster runs that storage already, run ${commands
      .map(([, stop]) => stop)
      .toReversed()
      .join(' and ')}.`,
  ];
}

function pathOf(storageId: ElementId, { paths }: ChangeSide): ReturnType<ChangeSide['paths']['systemPath']> {
  return paths.systemPath(storageId, paths.reaches(storageId)[0] ?? '');
}
