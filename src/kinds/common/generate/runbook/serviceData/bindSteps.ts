import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { singleLine } from '#bundle/runbook/singleLine.ts';
import { quoteShell, shellCommand } from '#formats/shell.ts';
import { mountUnitName, quoteSystemd, quoteSystemdArgument } from '#formats/systemd.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { areBindsInFstab, dataBinds } from '../../../model/services/dataBinds.ts';
import { isBelow } from '../../../model/storage/dataMount.ts';
import { mountsOn } from '../../../model/storage/mountsOf.ts';
import { listDataCommand, packagedDirectories } from '../../../model/services/serviceData.ts';
import { daemonUnit } from '../../../model/services/serviceUnits.ts';
import { workloadOf } from '../../../model/presets/workload.ts';
import { dataPlaces, type DataPlace } from './dataPlaces.ts';

type Part = Omit<RunbookStep, 'hostIds' | 'elementIds'>;

/** The steps that check that a service's bind mounts are possible, make its units require them, and verify that they are in use. */
export function bindSteps(context: ViewContext): readonly RunbookStep[] {
  const { targetOs } = context.index.design;
  return dataPlaces(context).flatMap((at) => {
    const { label, daemon, companions, directories } = workloadOf(at.service, targetOs);
    const bound = boundDirectories(at, context);
    const units = daemon === undefined ? [] : [daemon, ...companions.filter((name) => !name.endsWith('.socket'))];
    // A unit may trigger the mount only where this is safe: mounting a DRBD device would promote it.
    const mayMount = areBindsInFstab(at.service, at.mount, context.index) && at.mountedBy !== 'hand';
    const dropIn = mayMount ? mountingDropIn(at.mount.path, bound) : guardDropIn([at.mount.path, ...bound]);
    const parts = [
      ...(directories.length === 0 ? [] : [preflightPart(at, daemon ?? label, context)]),
      ...units.map((unit) => ({ ...dropInPart(unit, dropIn), rank: at.rank + 0.5 })),
      ...(daemon === undefined || bound.length === 0 ? [] : [verifyPart(daemon, bound)]),
      ...(at.service.role === 'smtp' && bound.includes(POSTFIX_QUEUE) ? maildropParts(at.rank) : []),
    ];
    return parts.map((part) => ({ ...part, hostIds: [at.hostId], elementIds: [at.service.id, at.mount.id] }));
  });
}

/** The directories of the service that are mount points. */
export function boundDirectories({ service, mount }: DataPlace, { paths }: ViewContext): readonly string[] {
  return dataBinds(service, mount, paths).map(({ directory }) => directory);
}

/** Shell that exits unless the directories of the service on this host can be replaced with the planned mounts. */
export function requireBindable(at: DataPlace, context: ViewContext): string {
  const { service, mount } = at;
  const { targetOs } = context.index.design;
  const words = [mount.path, service.dataPath, daemonUnit(service, targetOs), ...boundDirectories(at, context)];
  return `${listDataCommand(service, targetOs)} |\n  need_bindable ${words.map(quoteShell).join(' ')}`;
}

function preflightPart(at: DataPlace, unit: string, context: ViewContext): Part {
  const { index } = context;
  const common = {
    phase: 'preflight',
    stage: 'service-data',
    title: `Check that the data directories of ${unit} can be mounted`,
  } as const;
  for (const directory of packagedDirectories(at.service, index.design.targetOs)) {
    if (isBelow(directory, at.mount.path)) continue;
    const hidden = mountsOn(index, at.hostId).find(({ path }) => isBelow(path, directory));
    if (!hidden) continue;
    const remedy = `Change the mount point ${singleLine(hidden.path)} in the design, because the data of ${unit} is mounted over ${directory}`;
    return { ...common, requires: `${remedy}.`, run: `fail ${quoteShell(remedy)}` };
  }
  return {
    ...common,
    requires:
      'If a service does not use its default data directories, list them under Directories to move in the design.',
    run: requireBindable(at, context),
  };
}

/**
 * Keeps a unit from starting without its data (systemd.unit(5)). An assertion would also fail any package that starts the unit, as
 * Debian's dovecot-core does even when disabled.
 */
function guardDropIn(mountPoints: readonly string[]): readonly string[] {
  return ['[Unit]', ...mountPoints.map((path) => `ConditionPathIsMountPoint=${quoteSystemd(path)}`)];
}

/**
 * Makes a unit mount its directories as the first part of its own start. With `RequiresMountsFor=`, it would be inactive until they are mounted,
 * and Pacemaker up to 3.0.0 fails a start if the unit is still inactive after 2 s. `ExecCondition=` runs before the package's `ExecStartPre=`.
 */
function mountingDropIn(storage: string, directories: readonly string[]): readonly string[] {
  const base = [...guardDropIn([storage]), `RequiresMountsFor=${quoteSystemd(storage)}`];
  if (directories.length === 0) return base;
  const mountUnits = directories.map(mountUnitName).join(' ');
  return [
    ...base,
    `After=${mountUnits}`,
    `PartOf=${mountUnits}`,
    '[Service]',
    ...directories.map((path) => `ExecCondition=+/usr/bin/systemctl start ${quoteSystemdArgument(path)}`),
  ];
}

/** The drop-in is installed after the host's other files, because dscreate starts a new instance through its unit while the data is still local. */
function dropInPart(unit: string, lines: readonly string[]): Part {
  const path = `/etc/systemd/system/${unit}.service.d/quorate-mounts.conf`;
  const file = quoteShell(path);
  return {
    phase: 'files',
    stage: 'data-mount-points',
    title: `Make ${unit} require its mounted data directories`,
    installs: { path, text: lines.join('\n') },
    done: `is_installed ${file}`,
    run: `put_file ${file} 644\nsystemctl daemon-reload`,
  };
}

const POSTFIX_QUEUE = '/var/spool/postfix';

function maildropParts(rank: number): readonly Part[] {
  const title = 'Let a standby host accept local mail';
  return [
    { phase: 'files', stage: 'data-mount-points', rank: rank + 0.75, title, run: `create_maildrop ${POSTFIX_QUEUE}` },
    {
      phase: 'verify',
      stage: 'postfix-queue',
      title: 'Check for undelivered local mail',
      run: `check_maildrop ${POSTFIX_QUEUE}`,
    },
  ];
}

function verifyPart(unit: string, bound: readonly string[]): Part {
  return {
    phase: 'verify',
    stage: 'data-check',
    title: `Check that ${unit} uses its mounted data directories`,
    run: shellCommand('need_bound', unit, ...bound),
  };
}
