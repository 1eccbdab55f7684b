import type { ChangeStep, ExpectedConfig } from '#bundle/plan/changeStep.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { ElementId } from '#core/model/element.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import type { DiskPlan } from '../config/planResource.ts';
import { serversOf } from '../runbook/resourceHosts.ts';
import { replicaIdsOf, type Repair, type Replacement } from './findRepair.ts';

const NO_UNDO = 'A replacement is not reverted.';

/**
 * Replaces hosts and disks of a running resource (DRBD user's guide, Dealing with hard disk failure and with permanent node
 * failure). A new host receives the data before it joins the cluster, which therefore cannot promote it too early.
 */
export function repairSteps(repair: Repair, context: ChangeContext): readonly ChangeStep[] {
  const { plan, replacements } = repair;
  const elementIds = [plan.resource.id, ...replicaIdsOf(repair)];
  const steps = [
    ...replacements.flatMap((one) => [...leaveStep(one, repair), ...blankCheck(one)]),
    ...editStep(repair),
    ...replacements.flatMap((one) => [...metadataStep(one, repair), syncStep(one, repair)]),
    ...unfenceStep(repair, context),
  ];
  return [
    ...steps.map((step): ChangeStep => ({ impact: 'none', undo: NO_UNDO, elementIds, ...step })),
    ...replacements.flatMap((one) => (one.isNewHost ? copyStep(one, repair) : [])),
  ];
}

type Step = Omit<ChangeStep, 'impact' | 'undo' | 'elementIds'> & Partial<ChangeStep>;

const commandOf = (...words: readonly (string | number)[]): string => words.map(String).map(quoteShell).join(' ');

/** The backing device, and the metadata device without its index. */
function devicesOf({ path, meta }: DiskPlan): readonly string[] {
  return meta === 'internal' ? [path] : [path, meta.replace(/ .*/, '')];
}

function blankCheck({ now, disks }: Replacement): readonly Step[] {
  const devices = [...new Set(disks.flatMap(devicesOf))];
  if (devices.length === 0) return [];
  return [
    {
      phase: 'preflight',
      stage: 'other-drbd',
      title: `Check that ${devices.join(' and ')} of ${now.host} ${devices.length > 1 ? 'are' : 'is'} empty`,
      explanation: `To overwrite a disk that holds data, run CONFIRM=${now.host}:${devices[0]} bash apply.sh.`,
      hostIds: [now.replica.serverId],
      commands: [commandOf('drbd_need_blank', ...devices)],
      undo: 'It changes nothing.',
      elementIds: [],
    },
  ];
}

function leaveStep({ old, now }: Replacement, { plan: { name } }: Repair): readonly Step[] {
  if (old.replica.serverId === now.replica.serverId) return [];
  return [
    {
      phase: 'storage',
      stage: 'drbd-unit',
      rank: 1,
      title: `Take ${name} down on ${old.host}`,
      impact: 'degraded',
      explanation: `The step is skipped if ${old.host} cannot be reached. It fails while the device is in use there. The disks keep their data.`,
      hostIds: [old.replica.serverId],
      commands: [`! drbd_is_up ${name} || drbdadm down ${name}`],
      check: `! drbd_is_up ${name}`,
      needs: [facts.idle],
    },
  ];
}

/** The edits of the live resource file. A blank server of the same name needs none. */
function editsOf({ old, now }: Replacement, { plan: { name, resource } }: Repair): readonly string[] {
  const rename = (from = '', to = ''): readonly string[] =>
    from === to ? [] : [commandOf('drbd_rename', name, from.replace('ipv6 ', ''), to.replace('ipv6 ', ''))];
  const set = (volume: number | '', option: string, from: unknown, to: string | number): readonly string[] =>
    from === to ? [] : [commandOf('drbd_set_host', name, now.host, volume, option, `${option} ${to};`)];
  return [
    ...rename(old.host, now.host),
    ...now.endpoints.flatMap((endpoint, at) => rename(old.endpoints[at], endpoint)),
    ...(resource.generation === '9' ? set('', 'node-id', old.replica.nodeId, now.replica.nodeId) : []),
    ...now.disks.flatMap(({ volume, path, meta }) => {
      const former = old.disks.find((disk) => disk.volume.id === volume.id);
      return [
        ...set(volume.number, 'disk', former?.path, path),
        ...set(volume.number, 'meta-disk', former?.meta, meta),
      ];
    }),
  ];
}

function editStep(repair: Repair): readonly Step[] {
  const { plan, replacements } = repair;
  const { name, resource, replicas } = plan;
  const edits = replacements.flatMap((one) => editsOf(one, repair));
  if (edits.length === 0) return [];
  const moved = replacements.find(({ old, now }) => old.replica.serverId !== now.replica.serverId);
  const isRenumbered = moved && resource.generation === '9' && moved.old.replica.nodeId !== moved.now.replica.nodeId;
  const newHosts = replacements.flatMap(({ now, isNewHost }) => (isNewHost ? now : []));
  return [
    {
      phase: 'storage',
      stage: 'drbd-unit',
      rank: 2,
      title: moved
        ? `Replace ${moved.old.host} with ${moved.now.host} in the DRBD resource ${name}`
        : `Enter the new disks in the DRBD resource ${name}`,
      explanation: 'The replicas that keep their disks stay in service.',
      hostIds: serversOf(replicas.filter((one) => !newHosts.includes(one))),
      commands: [
        ...edits,
        'install_staged',
        ...(isRenumbered ? [`drbd_forget ${name} ${moved.old.replica.nodeId}`] : []),
        ...(moved ? [`drbd_reconnect ${name}`] : []),
      ],
      check: `drbdadm dump ${name} >/dev/null`,
      provides: [facts.file(`/etc/drbd.d/${name}.res`)],
    },
  ];
}

/** The live files have the shared secret, and whatever the design does not model. */
function copyStep({ now }: Replacement, { plan: { name }, sources: [source] }: Repair): ChangeStep {
  const file = facts.file(`/etc/drbd.d/${name}.res`);
  return {
    phase: 'storage',
    stage: 'drbd-unit',
    rank: 3,
    title: `Copy the DRBD configuration from ${source.host}`,
    impact: 'none',
    explanation: 'This includes the common section and the shared secret, but no handler script outside /etc/drbd.d.',
    hostIds: [now.replica.serverId],
    copied: { fromId: source.replica.serverId, paths: ['/etc/drbd.conf', '/etc/drbd.d'] },
    commands: [
      'install_copies',
      `drbdadm dump all >/dev/null || { restore_files; fail 'drbdadm rejects the copied files on this host, so they were removed again'; }`,
    ],
    undo: ['restore_files'],
    needs: [facts.packages, { ...file, on: [source.replica.serverId] }],
    provides: [file],
    elementIds: [],
  };
}

function metadataStep({ now, disks, isNewHost }: Replacement, { plan: { name } }: Repair): readonly Step[] {
  if (disks.length === 0) return [];
  return [
    {
      phase: 'storage',
      stage: 'drbd-metadata',
      title: `Create the DRBD metadata for ${name} on ${disks.map(({ path }) => path).join(' and ')} of ${now.host}`,
      impact: isNewHost ? 'none' : 'degraded',
      explanation: `With new metadata, a disk can only be the target of a synchronization.${isNewHost ? '' : ' If the old disk is still attached, it is detached while a peer is up to date.'}`,
      hostIds: [now.replica.serverId],
      commands: disks.map((disk) => commandOf('drbd_initialize', `${name}/${disk.volume.number}`, ...devicesOf(disk))),
      needs: [facts.file(`/etc/drbd.d/${name}.res`)],
    },
  ];
}

function syncStep({ now, disks, isNewHost }: Replacement, { plan: { name }, sources }: Repair): Step {
  const from = sources.map(({ host }) => host).join(' and ');
  return {
    phase: 'storage',
    stage: 'drbd-up',
    title: disks.length > 0 ? `Synchronize ${name} from ${from} to ${now.host}` : `Connect ${name} on ${now.host}`,
    impact: 'degraded',
    explanation:
      'The services keep running. While they write, DRBD slows the synchronization down as far as c-min-rate. If the wait ends first, run the script again.',
    hostIds: [now.replica.serverId],
    commands: [`if drbd_is_up ${name}; then drbdadm adjust ${name}; else drbdadm up ${name}; fi`, `drbd_await ${name}`],
    check: disks.length > 0 ? `drbd_has_data ${name}` : `drbd_is_up ${name}`,
    needs: [
      facts.file(`/etc/drbd.d/${name}.res`),
      { ...facts.ports, on: [now.replica.serverId, ...serversOf(sources)] },
    ],
    ...(isNewHost && { undo: [`! drbd_is_up ${name} || drbdadm down ${name}`] }),
    provides: [facts.replicas],
  };
}

/** DRBD's own handler cannot do this from a host that is not in the cluster yet. */
function unfenceStep({ plan, replacements, sources }: Repair, { after }: ChangeContext): readonly Step[] {
  const { name, resource, isManual, decidesItself } = plan;
  const hostId: ElementId = sources[0].replica.serverId;
  const newIds = serversOf(replacements.flatMap(({ now, isNewHost }) => (isNewHost ? now : [])));
  const isInSync = after.deployment.steps.find(
    ({ stage, hostIds, elementIds }) =>
      stage === 'drbd-status' && hostIds.includes(hostId) && elementIds.includes(resource.id),
  )?.check;
  if (newIds.length === 0 || isManual || decidesItself || resource.fencing === 'dont-care' || !isInSync) return [];
  return [
    {
      phase: 'storage',
      stage: 'drbd-up',
      rank: 1,
      title: `Remove the fencing constraint of ${name}, now that all replicas are up to date`,
      explanation: 'The fence handler sets it when the peer fails. It would prevent a failover to the new host.',
      hostIds: [hostId],
      commands: [
        `wait_for 60 ${quoteShell(isInSync)} 'all replicas' || fail 'not all replicas of ${name} are connected and up to date'`,
        `drbd_unfence ${name}`,
      ],
      needs: [{ ...facts.replicas, on: newIds }],
    },
  ];
}

/** The state of the new disks. Without it, the plan would count as applied when the same disk fails a second time. */
export function expectedDisks({ plan: { name }, replacements }: Repair): ExpectedConfig {
  return {
    title: `Disks of ${name}`,
    hostIds: serversOf(replacements.flatMap(({ now, disks }) => (disks.length > 0 ? now : []))),
    read: `! drbd_has_data ${name} >/dev/null 2>&1 || echo 'state = UpToDate'`,
    toFacts: "sed '/^$/d'",
    before: '',
    after: 'state = UpToDate\n',
  };
}
