import { parseXml } from '@rgrove/parse-xml';
import type { ElementId } from '../../src/core/model/element.ts';
import { placementOf, type SimulationState } from '../../src/core/model/simulationState.ts';
import { quoteShell } from '../../src/formats/shell.ts';
import { QuorumDevice } from '../../src/kinds/cluster/index.ts';
import { Replica, Resource, Volume } from '../../src/kinds/drbd/index.ts';
import { pairsOf } from '../../src/kinds/drbd/model/pairs.ts';
import { pairOf, resourceFacts } from '../../src/kinds/drbd/simulation/facts.ts';
import { Brick, GlusterVolume } from '../../src/kinds/gluster/index.ts';
import { Lun } from '../../src/kinds/san/index.ts';
import { initiatorsOf, isAlive, pathsTo } from '../../src/kinds/san/model/sanPaths.ts';
import { wwidOf } from '../../src/kinds/san/model/wwidOf.ts';
import type { LabPlan } from '../plan/planLab.ts';
import { attributesOf, CRM_MON, elementsOf } from './crmMon.ts';
import { remoteCopiesOf } from '#kinds/drbd/model/remoteCopies.ts';
import { Server } from '#kinds/common/index.ts';
import { RemoteCopy } from '#kinds/drbd/model/elements.ts';
import { isReceiving } from '#kinds/drbd/simulation/remoteStates.ts';

/** One fact about a deployment, as the simulation predicts it and as a real tool reports it. */
export interface Probe {
  readonly subject: string;
  /** The first of these servers that runs is asked. */
  readonly serverIds: readonly ElementId[];
  readonly command: string;
  predict(simulation: SimulationState): string;
  read(output: string): string;
}

/** The probes for the cluster and the storage of a design. */
export function probesOf(plan: LabPlan): readonly Probe[] {
  return [
    ...clusterProbes(plan),
    ...drbdProbes(plan),
    ...remoteCopyProbes(plan),
    ...sanProbes(plan),
    ...glusterProbes(plan),
  ];
}

export function list(names: readonly string[]): string {
  return names.toSorted().join(', ') || 'none';
}

function clusterProbes({ analysis, guests }: LabPlan): readonly Probe[] {
  const nodes = guests.filter(({ isClusterNode }) => isClusterNode);
  if (nodes.length === 0) return [];
  const common = { serverIds: nodes.map(({ id }) => id), command: CRM_MON };
  const online: Probe = {
    ...common,
    subject: 'Online nodes',
    predict: ({ failed }) => list(nodes.filter(({ id }) => !failed.has(id)).map(({ hostName }) => hostName)),
    read: (xml) =>
      list(
        attributesOf(xml, 'node').flatMap((node) =>
          node['online'] === 'true' && node['pending'] === 'false' ? [node['name'] ?? ''] : [],
        ),
      ),
  };
  const placements = analysis.managed.map(({ id, title }): Probe => ({
    ...common,
    subject: title,
    predict: (simulation) => {
      const { startedOn, promotedOn } = placementOf(simulation, id);
      const hosts = nodes.filter((node) => startedOn.includes(node.id));
      return list(hosts.map((node) => node.hostName + (promotedOn.includes(node.id) ? ' (promoted)' : '')));
    },
    read: (xml) =>
      list(
        elementsOf(parseXml(xml).root, 'resource')
          .filter(({ attributes }) => attributes['id']?.replace(/:\d+$/, '') === id)
          .flatMap((resource) => {
            const { role = '', pending, failed } = resource.attributes;
            const state = (failed === 'true' ? 'failed' : (pending ?? role)).toLowerCase();
            const suffix = ['started', 'unpromoted', 'monitoring'].includes(state) ? '' : ` (${state})`;
            return elementsOf(resource, 'node').map(({ attributes }) => `${attributes['name']}${suffix}`);
          }),
      ),
  }));
  const votes = analysis.index.all(QuorumDevice).map(({ name, serverId }): Probe => ({
    ...common,
    subject: `Connection to ${name}`,
    command: 'corosync-qdevice-tool -s',
    predict: ({ failed }) => (failed.has(serverId) ? 'lost' : 'up'),
    read: (output) => (/^State:\s+Connected/m.test(output) ? 'up' : 'lost'),
  }));
  return [online, ...placements, ...votes];
}

function drbdProbes({ analysis: { index } }: LabPlan): readonly Probe[] {
  const state = (isReplicating: boolean): string => (isReplicating ? 'in sync' : 'not in sync');
  return index.all(Resource).map(({ id, name, resourceName, generation }) => {
    const serverIds = index
      .by(Replica, 'resourceId', id)
      .flatMap(({ role, serverId }) => (role === 'tie-breaker' ? [] : serverId));
    const remote = remoteCopiesOf(id, index).map(({ serverId }) => index.find(Server, serverId)?.hostName);
    const disks = serverIds.length * index.by(Volume, 'resourceId', id).length;
    return {
      subject: `Replicas of ${name}`,
      serverIds,
      command: `${generation === '9' ? 'drbdsetup status' : 'drbdadm dstate'} ${quoteShell(resourceName)}`,
      predict: (simulation) => {
        const { connected = [], replicas = {} } = resourceFacts(simulation, id) ?? {};
        return state(
          pairsOf(serverIds).every(([a, b]) => connected.includes(pairOf(a, b))) &&
            serverIds.every((serverId) => replicas[serverId]?.disk === 'UpToDate'),
        );
      },
      read: (output) =>
        state(
          output
            .split(/^  (?=\S+ (?:role|connection):)/m)
            .filter((part) => !remote.includes(part.split(' ')[0]))
            .join()
            .match(/UpToDate/g)?.length === disks,
        ),
    };
  });
}

function remoteCopyProbes({ analysis: { index } }: LabPlan): readonly Probe[] {
  const state = (receives: boolean): string => (receives ? 'receives writes' : 'is behind');
  return index.all(RemoteCopy).map((copy) => ({
    subject: `Remote copy ${copy.name}`,
    serverIds: [copy.serverId],
    command: `drbdsetup status ${quoteShell(index.find(Resource, copy.resourceId)?.resourceName ?? '')}`,
    predict: (simulation) =>
      simulation.failed.has(copy.serverId) ? 'no answer' : state(isReceiving(copy, { index, simulation })),
    read: (output) => state(output.includes('role:Primary') && !/ disk:(?!UpToDate)/.test(output)),
  }));
}

function sanProbes({ analysis: { index } }: LabPlan): readonly Probe[] {
  return index.all(Lun).map((lun) => {
    const serverIds = initiatorsOf(index, lun).map(({ serverId }) => serverId);
    return {
      subject: `Working paths to ${lun.name}`,
      serverIds,
      command: `multipathd show paths raw format '%w %t %T'`,
      predict: ({ failed }) => {
        const paths = pathsTo(index, lun.arrayId, serverIds.find((id) => !failed.has(id)) ?? '');
        return String(paths.filter((path) => isAlive(path, { index, failed })).length);
      },
      read: (output) =>
        String(output.split('\n').filter((line) => line.trim() === `${wwidOf(lun)} active ready`).length),
    };
  });
}

function glusterProbes({ analysis: { index } }: LabPlan): readonly Probe[] {
  return index.all(GlusterVolume).map(({ id, name, volumeName }) => {
    const bricks = index.by(Brick, 'volumeId', id);
    return {
      subject: `Online bricks of ${name}`,
      serverIds: bricks.map(({ serverId }) => serverId),
      command: `gluster --mode=script volume status ${quoteShell(volumeName)} detail`,
      predict: ({ failed }) =>
        String(bricks.filter((brick) => !failed.has(brick.id) && !failed.has(brick.serverId)).length),
      read: (output) => String(output.match(/^Online\s*: Y/gm)?.length ?? 0),
    };
  });
}
