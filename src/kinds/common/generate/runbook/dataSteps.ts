import type { RunbookStep } from '../../../../bundle/runbook/deployment.ts';
import { PHASES } from '../../../../bundle/runbook/phases.ts';
import { singleLine } from '../../../../bundle/runbook/singleLine.ts';
import { quoteShell } from '../../../../formats/shell.ts';
import type { ViewContext } from '../../../contract/kind.ts';
import { usesBinds } from '../../model/dataBinds.ts';
import { dataLabels } from '../../model/dataLabels.ts';
import { Server } from '../../model/elements/index.ts';
import { findUnsent, listAllData, listData } from '../../model/serviceData.ts';
import { presetOf } from '../../model/servicePresets.ts';
import { daemonUnit, serviceUnit } from '../../model/serviceUnits.ts';
import { boundDirectories, needBindable } from './bindSteps.ts';
import { movedPlaces, type DataPlace } from './dataPlaces.ts';

/**
 * Packages put service data on local storage. Before a host goes into service, those directories are replaced with
 * links to the design's storage, so the service either finds its data there or fails to start. The original data is
 * copied once, on the preferred server, when the storage is available. With SELinux, mounts take the place of the links.
 */
export function dataSteps(context: ViewContext): readonly RunbookStep[] {
  const places = movedPlaces(context);
  return places.flatMap((at): RunbookStep[] => {
    const home = places.find(({ service, isHome }) => isHome && service.id === at.service.id) ?? at;
    const words = wordsOf(at, home, context);
    const common = { hostIds: [at.hostId], elementIds: [at.service.id, at.mount.id] };
    const switchPart = usesBinds(context.index.design.targetOs)
      ? bindPart(at, words, context)
      : linkPart(words, at.isHome);
    const byHand = at.mountedBy === 'hand';
    return [
      { ...common, phase: 'files', stage: 'link-data', ...switchPart },
      ...(at.isHome
        ? [
            byHand
              ? {
                  ...common,
                  phase: 'shared-storage' as const,
                  stage: 'copy-data' as const,
                  ...copyByHand(at, words, context),
                }
              : { ...common, phase: 'clients' as const, stage: 'copy-data' as const, ...copyMounted(words) },
          ]
        : []),
      ...(at.mountedBy === 'host'
        ? []
        : [{ ...common, phase: 'cluster' as const, stage: 'data-check' as const, ...lookPart(words, 'lead_to') }]),
      // Other hosts might run this before the preferred server has copied the data.
      ...(byHand
        ? []
        : [
            {
              ...common,
              phase: 'clients' as const,
              stage: 'data-check' as const,
              ...lookPart(words, at.isHome ? 'lie_on' : 'lead_to'),
            },
          ]),
      { ...common, phase: 'verify', stage: 'data-check', ...lookPart(words, 'lie_on') },
      ...(at.service.role === 'smtp' ? [queueStep(common)] : []),
    ];
  });
}

/** The values that all steps of a data location use. */
interface Words {
  readonly name: string;
  readonly unit: string;
  /** The unit that runs the process. */
  readonly daemon: string;
  /** Several services can have the same `unit`, each with its own `daemon`. */
  readonly hasInstances: boolean;
  readonly mount: string;
  readonly target: string;
  /** The hostname of the server that provides the initial data. */
  readonly home: string;
  /** Shell that prints the directories of the service. */
  readonly list: string;
  /** Shell that prints queued, undelivered items, if there are any. */
  readonly unsent: string | undefined;
  /** The copy gets SELinux labels, which depend on its path. */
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
    list: usesBinds(targetOs) ? listAllData(service, targetOs) : listData(service, targetOs),
    unsent: findUnsent(service.role, targetOs),
    isLabeled: usesBinds(targetOs) && dataLabels(service, mount, paths).by === 'files',
  };
}

type Part = Omit<RunbookStep, 'phase' | 'stage' | 'hostIds' | 'elementIds'>;

/** Shell that checks all directories with a library function and reports those that fail. */
function testOf({ list, mount }: Words, look: 'lead_to' | 'lie_on'): string {
  return `${list} |\n  ${look} ${quoteShell(mount)}`;
}

function linkPart(words: Words, isHome: boolean): Part {
  const { unit, mount, target, list } = words;
  return {
    title: `Link the data directories of ${unit} to ${target}`,
    done: testOf(words, 'lead_to'),
    destroys: switchEffect(words, isHome),
    run: `${needIdle(words, isHome)}${list} |\n  link_data ${quoteShell(mount)} ${quoteShell(target)}`,
  };
}

function bindPart(at: DataPlace, words: Words, context: ViewContext): Part {
  const { unit, target, unsent } = words;
  const bound = boundDirectories(at, context).map(quoteShell);
  const isMoved = testOf(words, 'lead_to');
  // Behind the links of an earlier bundle, the queue is already on the storage.
  const local = unsent && `${isMoved} >/dev/null ||\n${unsent}`;
  return {
    title: `Prepare the data directories of ${unit} as mount points for ${target}`,
    done: `${['are_bound', ...bound].join(' ')} &&\n${isMoved}`,
    destroys: switchEffect(words, at.isHome),
    run: `${needBindable(at, context)}
${needIdle({ ...words, unsent: local }, at.isHome)}${['bind_data', quoteShell(target), ...bound].join(' ')}`,
    check: isMoved,
  };
}

function switchEffect({ name, unit, target, home }: Words, isHome: boolean): NonNullable<Part['destroys']> {
  // Fresh packages also populate these directories, so their contents do not show which host has the mail.
  const goesOn = isHome
    ? 'The data on this host is copied there'
    : `The service uses the data from ${home}, and the local data on this host is NOT used`;
  const kept = `${goesOn}. The original directories are kept as *.before-quorate`;
  return { name: unit, what: `Switches ${name} on this host to ${target}. ${kept}` };
}

/** Lines of shell that exit if the service is running, or if mail would stay behind in its local queue. */
function needIdle({ unit, daemon, unsent }: Words, isHome: boolean): string {
  const waiting = `${unit} still has queued mail, which would never be delivered. Start it, wait until the queue is empty (postqueue -f, mailq), stop it, and run this script again`;
  return `! systemctl is-active --quiet ${daemon} ||
  fail '${daemon} is running. Stop it so that its data does not change during the migration'
${isHome || unsent === undefined ? '' : `[ -z "$(${unsent})" ] ||\n  fail ${quoteShell(waiting)}\n`}`;
}

function copyMounted(words: Words): Part {
  const { name, mount } = words;
  const mark = copyMark(words);
  const why = `nothing is mounted at ${mount} on this host, which provides the initial data of ${name}. Check findmnt and crm_mon -1`;
  return {
    title: copyTitle(words),
    done: `[ -e ${mark} ]`,
    run: `mountpoint -q ${quoteShell(mount)} || fail ${quoteShell(why)}
${copyCall(words, quoteShell(mount))}
: >${mark}`,
  };
}

/** Copies the data before drbd-reactor mounts the device, because it starts the services along with the mount. */
function copyByHand(at: DataPlace, words: Words, { paths }: ViewContext): Part {
  const device = paths.systemPath(at.mount.sourceId, at.hostId)?.device ?? '';
  const mount = quoteShell(words.mount);
  const mark = copyMark(words);
  const elsewhere = `cannot mount ${device} on this host. If it is in use on another host, move ${words.mount} to this host (with drbd-reactor, run drbd-reactorctl evict there), then run this script again`;
  if (words.isLabeled) {
    return {
      title: copyTitle(words),
      done: `[ -e ${mark} ]`,
      run: `(
  if ! mountpoint -q ${mount}; then
    mkdir -p ${mount}
    mount ${quoteShell(device)} ${mount} || fail ${quoteShell(elsewhere)}
    trap ${quoteShell(`umount ${mount}`)} EXIT
  fi
  ${copyCall(words, mount).replaceAll('\n', '\n  ')}
)
: >${mark}`,
    };
  }
  return {
    title: copyTitle(words),
    done: `[ -e ${mark} ]`,
    // For a service that is added later, drbd-reactor has already mounted the device.
    run: `if mountpoint -q ${mount}; then
  ${copyCall(words, mount).replace('\n', '\n  ')}
else
  point=$(mktemp -d)
  mount ${quoteShell(device)} "$point" || { rmdir "$point" && fail ${quoteShell(elsewhere)}; }
  ${copyCall(words, '"$point"').replace('\n', '\n  ')} ||
    { umount "$point" && rmdir "$point" && exit 1; }
  umount "$point"
  rmdir "$point"
fi
: >${mark}`,
  };
}

/** A marker is needed because the data might later be mounted on another server. */
function copyMark({ unit, daemon, hasInstances }: Words): string {
  return `"$STATE/$DESIGN/copied-${hasInstances ? daemon : unit}"`;
}

/** Uses the unit, because steps are sorted by title and service names are arbitrary. */
function copyTitle({ unit, target }: Words): string {
  return `Copy the data of ${unit} to ${target}`;
}

function copyCall({ list, mount, isLabeled }: Words, root: string): string {
  const copy = `${list} |\n  copy_data ${quoteShell(mount)} ${root}`;
  return isLabeled ? `${copy}\n${list} |\n  label_data ${root}` : copy;
}

/** Fails with instructions if a service would write outside its storage. */
function lookPart(words: Words, look: 'lead_to' | 'lie_on'): Part {
  const { name, unit, mount, target, home } = words;
  const how = `configure the service to use directories there, or run CONFIRM=${unit} runbook/${PHASES.files.file}`;
  const why =
    look === 'lead_to'
      ? `${name} would not store its data in ${target} on ${mount}. To fix this, ${how}`
      : `the data of ${name} is not in ${target} on ${mount}. The scripts up to and including this one copy it there when they run on ${home} with ${mount} mounted. If they have all run on ${home}, ${how}, then run the subsequent scripts`;
  return {
    title: `Check that the data of ${unit} is on its designated storage`,
    run: `${testOf(words, look)} ||\n  fail ${quoteShell(why)}`,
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
    run: `queue=$(postconf -h queue_directory)
grep -rlsE --exclude-dir=postfix --exclude-dir=selinux --exclude-dir='apparmor*' --exclude='*.before-quorate' --exclude=postfix --exclude=postfix.conf -- "^[^#]*$queue/" /etc |
  while read -r file; do
    caution "$file refers to a path in $queue, which fails over without that service. Use a socket under /run instead. If Postfix runs in a chroot, disable the chroot (postconf -F '*/*/chroot = n', postfix reload)"
  done || true
if systemctl is-active --quiet rsyslog && [[ $(postconf -Fh '*/*/chroot') == *y* ]]; then
  caution "Postfix runs in a chroot and can lose its connection to syslog when $queue fails over. Disable the chroot (postconf -F '*/*/chroot = n', postfix reload)"
fi`,
  };
}
