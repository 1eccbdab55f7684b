import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { fromRunbook } from '#bundle/plan/fromRunbook.ts';
import { RELOAD_UNITS } from '#bundle/plan/installFiles.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { ElementId } from '#core/model/element.ts';
import { placeholderFields } from '#core/model/unknownFields.ts';
import { quoteShell, shellCommand } from '#formats/shell.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { boundDirectories, dataBinds, namesItsData } from '../../model/services/dataBinds.ts';
import { candidateServersOf, dataMountOf, isBelow } from '../../model/storage/dataMount.ts';
import { Mount } from '../../model/elements/mount.ts';
import { Service } from '../../model/elements/service.ts';
import { pathInside } from '../../model/values/pathInside.ts';
import { isStateless } from '../../model/presets/workload.ts';
import { volumeOf } from '../../model/storage/volumeOf.ts';
import { copyAdvice, mounting, TEMPORARY } from './copySteps.ts';
import { successorOf } from './findMoves.ts';
import { configuredServices } from '../../model/services/configuredServices.ts';

/** A service that stays, and whose data gets another path or another filesystem. */
export interface Relocation {
  readonly old: Service;
  readonly service: Service;
  readonly from: Mount | undefined;
  readonly to: Mount | undefined;
  /** The hosts that can run it on both sides. */
  readonly hostIds: readonly ElementId[];
}

export function relocationsOf(context: ChangeContext): readonly Relocation[] {
  const { before, after, blankIds } = context;
  return configuredServices(after.index).flatMap((service) => {
    const old = before.index.find(Service, service.id);
    if (!old || isStateless(old) || isStateless(service)) return [];
    const hostIds = candidateServersOf(service).filter(
      (id) => candidateServersOf(old).includes(id) && !blankIds.has(id),
    );
    const from = dataMountOf(old, hostIds[0] ?? old.serverId, before.index);
    const to = dataMountOf(service, hostIds[0] ?? service.serverId, after.index);
    const relocation = { old, service, from, to, hostIds };
    const isSame = old.dataPath === service.dataPath && from?.path === to?.path && !movesData(relocation, context);
    return isSame ? [] : relocation;
  });
}

/** False if only the mount point changes, or if the mount is copied as a whole. */
function movesData(relocation: Relocation, context: ChangeContext): boolean {
  const { from, to } = relocation;
  const isSameMount = from?.sourceId === to?.sourceId || (from && to && successorOf(from, context) === to);
  return (
    !isSameMount ||
    directoriesOf(relocation, context).some(
      ([a, b]) => pathInside(a, from?.path ?? '/') !== pathInside(b, to?.path ?? '/'),
    )
  );
}

/** Where the files are, and where they will be. Only a directory with a bind mount is stored below the data directory. */
function directoriesOf(
  { old, service, from, to }: Relocation,
  context: ChangeContext,
): readonly (readonly [string, string])[] {
  const { targetOs } = context.after.index.design;
  const [was = [], is = []] = [from, to].map((mount) => mount && boundDirectories(service, mount, targetOs));
  if (!usesBinds(service, context) || was.join() === is.join()) return [[old.dataPath, service.dataPath]];
  return [...new Set([...was, ...is])].map((path) => [
    was.includes(path) ? old.dataPath + path : path,
    is.includes(path) ? service.dataPath + path : path,
  ]);
}

/** True if a bundle's bind mounts take the service to its data. Otherwise its own configuration names the data directory. */
export function usesBinds(service: Service, { current }: ChangeContext): boolean {
  return !placeholderFields(current.index.get(service.id) ?? service).includes('dataPath');
}

/** While the service is stopped, its data is moved if necessary, and its unit and the record of its bind mounts learn the new path. */
export function relocationSteps(relocation: Relocation, context: ChangeContext): readonly ChangeStep[] {
  const { before, after, newSteps } = context;
  const { old, service, from, to, hostIds } = relocation;
  const needs = [facts.stopped(service.id)];
  const position = { phase: 'files', stage: 'data-mount-points' } as const;
  const binds = from && to && usesBinds(service, context) ? dataBinds(service, to, after.paths) : [];
  const record = '"$STATE/$DESIGN/binds"';
  const rebind: ChangeStep = {
    ...position,
    title: `Record that the directories of ${service.name} are in ${service.dataPath}`,
    impact: 'none',
    hostIds,
    done: `[ ! -e ${record} ]`,
    commands: binds.map(
      ({ directory, source }) =>
        `set_line ${record} 1 ${quoteShell(directory)} ${quoteShell(`${directory} ${source}`)}`,
    ),
    undo: ['restore_files'],
    needs,
    elementIds: [service.id],
  };
  const dropIns = newSteps.flatMap((step): ChangeStep[] => {
    const file =
      step.elementIds.includes(service.id) && to && usesBinds(service, context) ? step.installs?.path : undefined;
    if (file === undefined) return [];
    const own = fromRunbook(step, ['restore_files', RELOAD_UNITS]);
    // An imported host has the drop-in only if a bundle has set it up.
    const done = before.index.design.imported ? `[ ! -e ${quoteShell(file)} ] || { ${own.done}; }` : (own.done ?? '');
    const commands = [`keep_file ${quoteShell(file)}`, ...own.commands];
    return [{ ...own, hostIds: step.hostIds.filter((id) => hostIds.includes(id)), done, check: done, commands, needs }];
  });
  const reconfigure = manualStep('first', {
    title: `Point ${service.name} to its new data directory by hand`,
    explanation: `Its data was in ${old.dataPath}, and will be in ${service.dataPath}. Change every path in its own configuration, and in any bind mount or systemd drop-in for it, on each host that can run it.${from && !to ? ' Also delete the drop-in quorate-mounts.conf of its unit, and put its own directories back from *.before-quorate.' : ''}`,
    hostIds,
    ...(from &&
      !after.index.all(Mount).some(({ path }) => isBelow(path, from.path)) && {
        check: shellCommand('is_unreferenced', from.path),
        outcome: 'partial',
      }),
    needs,
    provides: [facts.element(service.id)],
    elementIds: [service.id],
  });
  const isFollowed =
    binds.length > 0 ||
    namesItsData(service) ||
    (old.dataPath === service.dataPath && usesBinds(service, context) && to !== undefined);
  return [
    ...(binds.length > 0 && old.dataPath !== service.dataPath ? [rebind] : []),
    ...dropIns,
    ...(movesData(relocation, context) ? [moveStep(relocation, context)] : []),
    ...(isFollowed ? [] : [{ ...reconfigure, ...position, rank: 1 }]),
  ];
}

function moveStep(relocation: Relocation, context: ChangeContext): ChangeStep {
  const { before, after } = context;
  const { service, from, to, hostIds } = relocation;
  const isSameIn = (mount: Mount | undefined, { index }: ChangeSide): boolean => {
    const other = index.get(mount?.id) as Mount | undefined;
    return !mount || (other?.path === mount.path && other.sourceId === mount.sourceId);
  };
  // A new mount on top of the data hides it, so the copy must come first.
  const isCovering =
    to && !isSameIn(to, before) && directoriesOf(relocation, context).some(([path]) => isBelow(path, to.path));
  const isOldKept = isSameIn(from, after) && !isCovering;
  const directories = directoriesOf(relocation, context);
  const isHidden = !from || !isOldKept;
  const places = (below = to?.path): string =>
    directories
      .map(
        ([a, b]) =>
          `${a} to ${to ? [below, pathInside(b, to.path)].filter(Boolean).join('/') : `${b} on the root filesystem`}`,
      )
      .join(', and from ');
  const copy = (below?: string): string =>
    `Copy the data from ${places(below)}, with its owners and modes, as cp -a does.`;
  const how =
    !to || !isHidden
      ? copy()
      : from?.sourceId === to.sourceId
        ? `Move the files from ${places(from?.path)}.`
        : mounting(to.sourceId ?? '', after).join(` ${copy(TEMPORARY)} `);
  const step = manualStep('first', {
    title: `Move the data of ${service.name} by hand`,
    explanation: `The plan never moves data. The service stays stopped during this step. Work on the host that ran it. ${how}${copyAdvice(from?.sourceId, to?.sourceId, context)}`,
    hostIds,
    ...(to &&
      !isHidden && {
        outcome: 'partial',
        check: directories.map((pair) => shellCommand('has_copy', to.path, ...pair)).join(' && '),
      }),
    // The copy runs while both are mounted, if there is such a time.
    needs: [
      facts.byHand,
      facts.stopped(service.id),
      ...volumeOf(to?.sourceId, after.paths).map(facts.prepared),
      ...(from && isOldKept && to ? [facts.element(to.id), facts.mount(to.path)] : []),
      ...(from && !isOldKept ? [facts.former(from.id), facts.mount(from.path)] : []),
      ...(!from && to ? [facts.former(service.id)] : []),
    ],
    elementIds: [service.id],
  });
  return {
    ...step,
    phase: 'cluster',
    stage: 'data-check',
    ...(from?.sourceId && to?.sourceId && { copies: { fromId: from.sourceId, toId: to.sourceId, userId: service.id } }),
  };
}
