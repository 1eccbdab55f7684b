import { DEFAULT_TARGET_OS } from '#core/model/design.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';
import { accessByColor, dotFacts, isDrawnAsDisk, type DotBox, type DotFacts, type DotFrame } from '#import/dotFacts.ts';
import type { Draft } from '#import/draft.ts';
import type { DraftBuilder } from '#import/draftBuilder.ts';
import {
  IMPORT_HIDDEN_LAYERS,
  importNetwork,
  importServer,
  isDrawnAsOsDisk,
  reportAssumptions,
  Server,
  type ImportedServer,
} from '#kinds/common/index.ts';
import type { KindImporter } from '#kinds/contract/kindImporter.ts';
import { findMasters } from '../diagram/findMasters.ts';
import { drbd } from '../index.ts';
import { defaultGeneration } from '../model/defaultGeneration.ts';
import { findReplication, type ReplicationSet } from './findReplication.ts';
import { importReplication } from './importReplication.ts';
import { importResource, type ImportedResource } from './importResource.ts';
import { importServices } from './importServices.ts';
import { importRemoteCopies } from './importRemoteCopies.ts';

export const importer: KindImporter = {
  title: drbd.title,
  importDot,
  importProviders: importReplication,
  importRest: importRemoteCopies,
};

/**
 * Recognizes DRBD graphs: frames with disks, and replication between disks of different frames. The tail of an arrow is the
 * primary, and two heads mean dual-primary. Undefined for other graphs.
 */
function importDot(graph: DotGraph, builder: DraftBuilder): Draft | undefined {
  const facts = dotFacts(graph);
  const sets = findReplication(facts);
  if (sets.length === 0) return undefined;
  const replicated = new Set(sets.flatMap(({ disks }) => disks));
  const frames = facts.frames.filter(({ boxes }) =>
    boxes.some((box) => replicated.has(box.name) || isDrawnAsOsDisk(box)),
  );
  const isDisk = (box: DotBox): boolean => replicated.has(box.name) || isDrawnAsDisk(box);
  const isByRole = titlesAreRoles(frames, sets);
  const servers = frames.map((frame) => {
    const name =
      isByRole || frame.label === '' ? builder.hostName(`server-${builder.all(Server).length + 1}`) : frame.label;
    const hostName = name === frame.label ? builder.hostName(frame.label) : name;
    return importServer(builder, frame, { name, hostName, isDisk });
  });
  const ids = servers.map((server) => server.serverId);
  const replication = layNetworks(builder, ids);
  // One version for the whole graph, because its resources can share servers.
  const generation = sets.some(({ disks }) => disks.length > 2) ? '9' : defaultGeneration(DEFAULT_TARGET_OS);
  const resources = sets.map((set) => importResource(builder, { set, servers, networkId: replication, generation }));
  importServices(builder, { facts, servers, resources });
  reportAssumptions(builder);
  for (const { source } of sets.flatMap(({ lines }) => lines)) builder.recognized.set(source, undefined);
  reportColors(builder, facts, sets);
  return {
    title: facts.name === '' ? 'DRBD' : `${facts.name} (imported)`,
    elements: builder.elements,
    problems: builder.problems,
    view: {
      direction: facts.direction,
      titles: isByRole ? 'roles' : 'names',
      hiddenLayers: [...IMPORT_HIDDEN_LAYERS, 'clusters', 'mounts'],
    },
    serverGroups: groupServers(servers, resources),
  };
}

function layNetworks(builder: DraftBuilder, ids: readonly string[]): string {
  importNetwork(builder, { name: 'client', prefix: '192.0.2', purpose: 'client' }, ids);
  const replication = importNetwork(builder, { name: 'replication', prefix: '10.1.1', purpose: 'replication' }, ids);
  importNetwork(builder, { name: 'ring', prefix: '10.2.1', purpose: 'cluster' }, ids);
  return replication;
}

/** The frame titles "Master" and "Slave" are roles and not names, if they agree with the arrows. */
function titlesAreRoles(frames: DotFacts['frames'], sets: readonly ReplicationSet[]): boolean {
  const frameOf = (disk: string): DotFrame | undefined =>
    frames.find((frame) => frame.boxes.some((box) => box.name === disk));
  const roles = sets.map((set) => ({
    serverIds: set.disks.map((disk) => frameOf(disk)?.name ?? ''),
    primaries: set.primaries.map((disk) => frameOf(disk)?.name ?? ''),
  }));
  const masters = findMasters(
    roles,
    frames.map((frame) => frame.name),
  );
  return frames.every((frame) => frame.label === (masters.has(frame.name) ? 'Master' : 'Slave'));
}

function groupServers(
  servers: readonly ImportedServer[],
  resources: readonly ImportedResource[],
): NonNullable<Draft['serverGroups']> {
  const held = new Set(resources.flatMap((resource) => resource.serverIds));
  const serverIds = servers.map((server) => server.serverId).filter((id) => held.has(id));
  return serverIds.length < 2 ? [] : [{ name: 'cluster', serverIds }];
}

/** Reports the colors that contradict the arrows. */
function reportColors(draft: DraftBuilder, facts: DotFacts, sets: readonly ReplicationSet[]): void {
  const colors = new Map(facts.frames.flatMap((frame) => frame.boxes.map((box) => [box.name, box.color] as const)));
  for (const set of sets) {
    for (const disk of set.disks) {
      const shown = accessByColor(colors.get(disk) ?? '');
      const specified = set.primaries.includes(disk) ? 'read-write' : 'none';
      if (shown !== undefined && shown !== specified) {
        draft.report(
          `node "${disk}"`,
          'The color of the disk contradicts the replication direction. The direction was used.',
        );
      }
    }
  }
}
