import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { fromRunbook } from '#bundle/plan/fromRunbook.ts';
import { RELOAD_UNITS } from '#bundle/plan/installFiles.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { ElementId } from '#core/model/element.ts';
import { placeholderFields } from '#core/model/unknownFields.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { dataBinds } from '../../model/dataBinds.ts';
import { candidateServersOf, dataMountOf } from '../../model/dataMount.ts';
import type { Mount } from '../../model/elements/mount.ts';
import { Service } from '../../model/elements/service.ts';
import { pathInside } from '../../model/pathInside.ts';
import { isStateless } from '../../model/workload.ts';

/** A service that stays, and whose data gets another path or another filesystem. */
export interface Relocation {
  readonly old: Service;
  readonly service: Service;
  readonly from: Mount | undefined;
  readonly to: Mount | undefined;
  /** The hosts that can run it on both sides. */
  readonly hostIds: readonly ElementId[];
}

export function relocationsOf({ before, after, blankIds }: ChangeContext): readonly Relocation[] {
  return after.index.all(Service).flatMap((service) => {
    const old = before.index.find(Service, service.id);
    if (!old || isStateless(old) || isStateless(service)) return [];
    const hostIds = candidateServersOf(service).filter(
      (id) => candidateServersOf(old).includes(id) && !blankIds.has(id),
    );
    const from = dataMountOf(old, hostIds[0] ?? old.serverId, before.index);
    const to = dataMountOf(service, hostIds[0] ?? service.serverId, after.index);
    const relocation = { old, service, from, to, hostIds };
    const isSame =
      old.dataPath === service.dataPath && from?.path === to?.path && !movesData(relocation, before, after);
    return isSame ? [] : relocation;
  });
}

/** False if only the mount point changes. An export keeps its files when its own path or server changes. */
function movesData({ old, service, from, to }: Relocation, before: ChangeSide, after: ChangeSide): boolean {
  const placeOf = ({ dataPath }: Service, mount: Mount | undefined, { index }: ChangeSide): string =>
    mount ? `${index.get(mount.sourceId)?.id} ${pathInside(dataPath, mount.path)}` : dataPath;
  return placeOf(old, from, before) !== placeOf(service, to, after);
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
    needs,
    provides: [facts.element(service.id)],
    elementIds: [service.id],
  });
  const isFollowed =
    binds.length > 0 || (old.dataPath === service.dataPath && usesBinds(service, context) && to !== undefined);
  return [
    ...(binds.length > 0 && old.dataPath !== service.dataPath ? [rebind] : []),
    ...dropIns,
    ...(movesData(relocation, before, after) ? [moveStep(relocation, context)] : []),
    ...(isFollowed ? [] : [{ ...reconfigure, ...position }]),
  ];
}

function moveStep({ old, service, from, to, hostIds }: Relocation, { before, after }: ChangeContext): ChangeStep {
  const isSameIn = (mount: Mount | undefined, { index }: ChangeSide): boolean => {
    const other = index.get(mount?.id) as Mount | undefined;
    return !mount || (other?.path === mount.path && other.sourceId === mount.sourceId);
  };
  const isOldKept = isSameIn(from, after);
  const isHidden = !isOldKept && !isSameIn(to, before);
  const placeOf = (mount: Mount | undefined): string => (mount ? `the mount ${mount.path}` : 'the root filesystem');
  const how =
    isHidden || !from
      ? ' Its new filesystem is not mounted yet, so mount it on another directory for the copy, and unmount it afterward.'
      : '';
  const step = manualStep('first', {
    title: `Move the data of ${service.name} by hand`,
    explanation: `The data is in ${old.dataPath} on ${placeOf(from)}, and will be in ${service.dataPath} on ${placeOf(to)}. The plan never moves data. It has stopped the service, and starts it again after this step. Copy the data with its owners and modes, as cp -a does.${to && !isSameIn(to, before) ? how : ''}`,
    hostIds: hostIds.slice(0, 1),
    // The copy runs while both are mounted, if there is such a time.
    needs: [
      facts.stopped(service.id),
      ...(from && isOldKept && to ? [facts.element(to.id), facts.mount(to.path)] : []),
      ...(from && !isOldKept ? [facts.former(from.id), facts.mount(from.path)] : []),
      ...(!from && to ? [facts.former(service.id)] : []),
    ],
    elementIds: [service.id],
  });
  return { ...step, phase: 'cluster', stage: 'data-check' };
}
