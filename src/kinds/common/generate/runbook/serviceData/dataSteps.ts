import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { recordSteps } from '#bundle/runbook/deployedState.ts';
import { singleLine } from '#bundle/runbook/singleLine.ts';
import { quoteShell, shellCommand } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { dataLabels } from '../../../model/services/dataLabels.ts';
import { isBelow } from '../../../model/storage/dataMount.ts';
import { Server } from '../../../model/elements/index.ts';
import { findUnsentCommand, listAllDataCommand, packagedDirectories } from '../../../model/services/serviceData.ts';
import { presetOf } from '../../../model/presets/servicePresets.ts';
import { daemonUnit, serviceUnit } from '../../../model/services/serviceUnits.ts';
import { TARGET_SYSTEMS } from '../../../model/system/targetSystems.ts';
import { boundDirectories, requireBindable } from './bindSteps.ts';
import { movedDataPlaces, type DataPlace } from './dataPlaces.ts';
import { writeOnce } from './writeOnce.ts';

/**
 * The steps that move service data from local storage, where packages put it, to the design's storage. Before a host goes into service, those
 * directories become mount points. The original data is copied once, on the preferred server, when the storage is available.
 */
export function dataSteps(context: ViewContext): readonly RunbookStep[] {
  const places = movedDataPlaces(context);
  return places.flatMap((at): RunbookStep[] => {
    const home = places.find(({ service, isHome }) => isHome && service.id === at.service.id) ?? at;
    const words = wordsOf(at, home, context);
    const common = { hostIds: [at.hostId], elementIds: [at.service.id, at.mount.id] };
    const byHand = at.mountedBy === 'hand';
    return [
      { ...common, phase: 'files', stage: 'data-mount-points', rank: at.rank, ...bindPart(at, words, context) },
      ...directSteps(at, words, context),
      ...(at.isHome ? [{ ...common, ...copyStep(at, words, context) }] : []),
      ...(at.mountedBy === 'host'
        ? []
        : [
            {
              ...common,
              phase: 'cluster' as const,
              stage: 'data-check' as const,
              ...lookPart(words, 'resolve_to_mount'),
            },
          ]),
      // Other hosts might run this before the preferred server has copied the data.
      ...(byHand
        ? []
        : [
            {
              ...common,
              phase: 'clients' as const,
              stage: 'data-check' as const,
              ...lookPart(words, at.isHome ? 'exist_on_mount' : 'resolve_to_mount'),
            },
          ]),
      { ...common, phase: 'verify', stage: 'data-check', ...lookPart(words, 'exist_on_mount') },
      ...(at.service.role === 'smtp' ? [queueStep(common)] : []),
    ];
  });
}

/** The values that all steps of a data location use. */
interface Words {
  readonly name: string;
  readonly unit: string;
  /** The systemd unit that runs the service's process. */
  readonly daemon: string;
  /** True if several services can have the same `unit`, each with its own `daemon`. */
  readonly hasInstances: boolean;
  readonly mount: string;
  readonly target: string;
  /** The hostname of the server that provides the initial data. */
  readonly home: string;
  /** Shell that prints the directories of the service. */
  readonly list: string;
  /** Shell that prints queued, undelivered items, if there are any. */
  readonly unsent: string | undefined;
  /** True if the copied data gets SELinux labels, which depend on its path. */
  readonly isLabeled: boolean;
}

function wordsOf({ service, mount }: DataPlace, home: DataPlace, { index, paths }: ViewContext): Words {
  const { targetOs } = index.design;
  return {
    name: singleLine(service.name),
    unit: serviceUnit(service, targetOs),
    daemon: daemonUnit(service, targetOs),
    hasInstances: presetOf(service).instance !== undefined,
    mount: mount.path,
    target: service.dataPath,
    home: singleLine(index.find(Server, home.hostId)?.hostName ?? ''),
    list: listAllDataCommand(service, targetOs),
    unsent: findUnsentCommand(service.role, targetOs),
    isLabeled: TARGET_SYSTEMS[targetOs].hasSelinux && dataLabels(service, mount, paths).by === 'files',
  };
}

type Part = Omit<RunbookStep, 'phase' | 'stage' | 'hostIds' | 'elementIds'>;

function bindPart(at: DataPlace, words: Words, context: ViewContext): Part {
  const { unit, target, unsent } = words;
  const bound = boundDirectories(at, context);
  const isMoved = `${words.list} |\n  resolve_to_mount ${quoteShell(words.mount)}`;
  // On a host that is already in service, the queue is on the storage.
  const local = unsent && `${isMoved} >/dev/null ||\n${unsent}`;
  const points = bound.map(quoteShell).join(' ');
  // Clear the copy marker if a directory has not been moved by an earlier bundle, because its data must still be copied.
  const bind = `are_bound ${points} || rm -f "$STATE/$DESIGN/${copyMarker(words)}"\nbind_data ${quoteShell(target)} ${points}`;
  return {
    title: `Prepare the data directories of ${unit} as mount points for ${target}`,
    done: `${['are_bound', ...bound.map(quoteShell)].join(' ')} &&\n${isMoved}`,
    destroys: switchEffect(words, at.isHome),
    run: `${requireBindable(at, context)}\n${needIdle({ ...words, unsent: local }, at.isHome)}${bind}`,
    check: isMoved,
    undo: 'The host stays prepared for the service. Its original data directories are kept as *.before-quorate.',
  };
}

function switchEffect({ name, unit, target, home }: Words, isHome: boolean): NonNullable<Part['destroys']> {
  // Installing the package also creates files here, so a non-empty directory does not show which host has the real data.
  const goesOn = isHome
    ? 'The data on this host is copied there, unless an earlier bundle has moved it'
    : `The service uses the data from ${home}, and the local data on this host is NOT used`;
  const kept = `${goesOn}. The original directories are kept as *.before-quorate`;
  return { name: unit, what: `Switches ${name} on this host to ${target}. ${kept}` };
}

/** Lines of shell that exit if the service is running, or if mail would stay behind in its local queue. */
function needIdle({ unit, daemon, unsent }: Words, isHome: boolean): string {
  const waiting = `${unit} still has queued mail, which would never be delivered. Start it, wait until the queue is empty${unit === 'postfix' ? ' (postqueue -f, mailq)' : ''}, stop it, and run this script again`;
  return `need_stopped ${daemon}
${isHome || unsent === undefined ? '' : `[ -z "$(${unsent})" ] ||\n  fail ${quoteShell(waiting)}\n`}`;
}

/**
 * Records packaged directories that are themselves on the mount, after checking that the mount hides no data in them. A package update on a standby
 * refills them, and `is_hidden` ignores those files.
 */
function directSteps(at: DataPlace, { unit }: Words, { index }: ViewContext): readonly RunbookStep[] {
  const things = packagedDirectories(at.service, index.design.targetOs)
    .filter((directory) => isBelow(directory, at.mount.path))
    .map((directory) => `directory ${directory}`);
  if (things.length === 0) return [];
  const title = `Record that the directories of ${unit} contain no local data`;
  return recordSteps({ phase: 'files', title, hostIds: [at.hostId], things, elementIds: [at.service.id] });
}

function copyStep(at: DataPlace, words: Words, context: ViewContext): Omit<RunbookStep, 'hostIds' | 'elementIds'> {
  const { unit, target, list, isLabeled } = words;
  const calls = isLabeled ? ['copy_data', 'label_data'] : ['copy_data'];
  const isSquashed = context.paths.systemPath(at.mount.sourceId, at.hostId)?.share?.squashesRoot;
  const step = writeOnce(at, context, {
    stage: 'copy-data',
    // The title uses the unit name, because steps are sorted by title and service names are arbitrary.
    title: `Copy the data of ${unit} to ${target}`,
    marker: copyMarker(words),
    run: calls.map((call) => `${list} |\n  ${call} ${quoteShell(words.mount)}`).join('\n'),
  });
  return isSquashed ? { ...step, wants: SQUASHED_COPY } : step;
}

const SQUASHED_COPY =
  'With root squashing, the script copies a directory of root only if all its files belong to root and are public. Otherwise it stops, and you copy it on the NFS server. A host whose own files differ from that copy then needs the directory in `CONFIRM`.';

function copyMarker({ unit, daemon, hasInstances }: Words): string {
  return `copied-${hasInstances ? daemon : unit}`;
}

/** Fails with instructions if a service would write outside its storage. */
function lookPart(words: Words, look: 'resolve_to_mount' | 'exist_on_mount'): Part {
  const { name, unit, mount, target, home, list } = words;
  const copier = look === 'exist_on_mount' ? [home] : [];
  return {
    title: `Check that the data of ${unit} is on its designated storage`,
    run: `${list} |\n  ${shellCommand('need_data_place', name, unit, mount, target, ...copier)}`,
  };
}

/**
 * Other programs put sockets in the Postfix queue directory: saslauthd, Dovecot, mail signers. After a failover those
 * sockets are missing, and SMTP authentication fails (Postfix SASL_README; master(5)). Debian puts an rsyslog socket
 * there on every host, which matters only if rsyslog is running and Postfix is chrooted.
 */
export function queueStep(common: Pick<RunbookStep, 'hostIds' | 'elementIds'>): RunbookStep {
  return {
    ...common,
    phase: 'verify',
    stage: 'postfix-queue',
    title: 'Check that no other service uses the Postfix queue directory',
    run: 'check_queue_sockets',
  };
}
