import type { ElementBase, ElementId, ElementType } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';
import type { Draft } from '../draft.ts';
import type { DraftBuilder } from '../draftBuilder.ts';
import { nodePlace } from '../sketch/sketch.ts';
import { enclosing, type DrawnLink, type DrawnPart, type DrawnTopology, type PartRole } from './drawnTopology.ts';
import type { NetworkPlanner } from './networkPlanner.ts';

/** The storage that a drawn part provides to a mount, replica or brick. For example, a replicated disk provides its DRBD volume. */
export interface Storage {
  readonly id: ElementId;
  readonly name: string;
  readonly form: 'block' | 'files';
  /** The servers that can open a block device, if it is not local. */
  readonly serverIds?: readonly ElementId[];
  /** For replicated storage, the servers that can currently write to it. */
  readonly primaryIds?: readonly ElementId[];
  /** Called for each server that is found to use the storage. */
  addClient?(serverId: ElementId): void;
  /** Called if the storage is found to hold logical volumes. */
  addVolumeGroup?(): void;
}

/** The state that element kinds share while importing a Quorate DOT file. Parts and links that no kind imports are reported. */
export interface ImportState {
  readonly topology: DrawnTopology;
  readonly builder: DraftBuilder;
  readonly storage: Map<DrawnPart, Storage>;
  /** Groups of servers that need a common cluster manager. */
  readonly failoverGroups: (readonly ElementId[])[];
  /** The cluster of each member, once the clusters are imported. */
  readonly clusterIds: Map<ElementId, ElementId>;
  /** The diagram layers that the imported graph does not show. */
  readonly hiddenLayers: Set<string>;
  parts(role: PartRole): readonly DrawnPart[];
  /** The links that start at a drawn part. Links without an arrowhead count from either end, and are oriented to start at that part. */
  linksFrom(
    part: DrawnPart,
    meaning: DrawnLink['meaning'],
  ): readonly { readonly link: DrawnLink; readonly to: DrawnPart }[];
  /** Adds the element that a part represents, under the name of the part. */
  add<T extends ElementBase>(
    type: ElementType<T>,
    part: DrawnPart,
    fields: Omit<T, keyof ElementBase | 'type'>,
    name?: string,
  ): ElementId;
  idOf(part: DrawnPart | undefined): ElementId | undefined;
  /** Records the element of a part that was added without `add`. */
  represent(part: DrawnPart, id: ElementId): void;
  /** The id of the server that the part represents or is drawn in. */
  serverIdOf(part: DrawnPart): ElementId | undefined;
  /** Marks parts and links as imported. */
  take(...items: readonly (DrawnPart | DrawnLink)[]): void;
  isTaken(item: DrawnPart | DrawnLink): boolean;
  /** Reports, once, that a value was assumed because the graph does not specify it. */
  assume(message: string): void;
}

export interface TopologyImport extends ImportState {
  readonly networks: NetworkPlanner;
}

export function createImportState(topology: DrawnTopology, builder: DraftBuilder): ImportState {
  const byRole = groupBy(topology.parts, ({ role }) => role);
  const ends = groupBy(
    topology.links.flatMap((link) => [
      { link, from: link.from, to: link.to },
      ...(link.meaning === 'line' || link.meaning === 'mirror' ? [{ link, from: link.to, to: link.from }] : []),
    ]),
    ({ from }) => from,
  );
  const ids = new Map<DrawnPart | undefined, ElementId>();
  const taken = new Set<DrawnPart | DrawnLink>();
  const assumed = new Set<string>();
  return {
    topology,
    builder,
    storage: new Map(),
    failoverGroups: [],
    clusterIds: new Map(),
    hiddenLayers: new Set(),
    parts: (role) => byRole.get(role) ?? [],
    linksFrom: (part, meaning) => ends.get(part)?.filter(({ link }) => link.meaning === meaning) ?? [],
    add: (type, part, fields, name = part.name) => {
      const id = builder.add(type, name, fields);
      ids.set(part, id);
      taken.add(part);
      return id;
    },
    idOf: (part) => ids.get(part),
    represent: (part, id) => void ids.set(part, id),
    serverIdOf: (part) => ids.get(part.role === 'server' ? part : enclosing(part, 'server')),
    take: (...items) => {
      for (const item of items) taken.add(item);
    },
    isTaken: (item) => taken.has(item),
    assume: (message) => {
      if (!assumed.has(message)) builder.report('the whole graph', message);
      assumed.add(message);
    },
  };
}

const NOT_IMPORTED: Partial<Record<PartRole, string>> = {
  fence: 'Fence devices are not imported.',
  'failure-domain': 'Power feeds, network switches, hypervisors and enclosures are not imported.',
};

/** The draft, with a problem for everything that is drawn but was not imported. Nodes and edges of no known type are left for the sketch. */
export function finishImport(
  { topology, builder, isTaken, idOf, hiddenLayers }: TopologyImport,
  graph: DotGraph,
): Draft {
  const isNode = new Set(graph.nodes.map(({ name }) => nodePlace(name)));
  const isLeft = (part: DrawnPart): boolean =>
    !isTaken(part) && (part.role === 'unknown' || part.role === 'service') && isNode.has(part.place);
  const isEnd = (part: DrawnPart): boolean => isLeft(part) || idOf(part) !== undefined;
  const isArrow = (link: DrawnLink): boolean =>
    !isTaken(link) && link.source !== undefined && isEnd(link.from) && isEnd(link.to);
  const arrows = new Set(topology.links.filter(isArrow).map(({ source }) => source));
  for (const edge of graph.edges) if (!arrows.has(edge)) builder.recognized.set(edge, undefined);
  for (const place of isNode) builder.recognized.set(place, undefined);
  for (const part of topology.parts) {
    if (isLeft(part)) builder.recognized.delete(part.place);
    else builder.recognized.set(part.place, idOf(part));
  }
  const parts = topology.parts.filter((part) => !isTaken(part) && !isLeft(part));
  const links = topology.links.filter(
    (link) => !isTaken(link) && !isArrow(link) && isTaken(link.from) && isTaken(link.to),
  );
  const problems = [
    ...topology.problems,
    ...builder.problems,
    ...parts.map(({ place, role }) => ({
      place,
      message: NOT_IMPORTED[role] ?? `Not imported: the graph does not show what this ${role} belongs to.`,
    })),
    ...topology.parts.filter(isLeft).map(({ place, role }) => ({
      place,
      message: `${role === 'service' ? 'The graph does not show which server runs this service' : 'Not recognized as storage'}. It was imported as a box.`,
    })),
    ...topology.links
      .filter((link) => isArrow(link) && !isLeft(link.from) && !isLeft(link.to))
      .map(({ place, from, to }) => ({
        place,
        message: `The connection from "${from.name}" to "${to.name}" does not match the rest of the graph. It was imported as a plain arrow.`,
      })),
    ...links.map(({ place, from, to }) => ({
      place,
      message: `Not imported: the connection from "${from.name}" to "${to.name}" does not match the rest of the graph.`,
    })),
  ];
  return {
    title: topology.name === '' ? 'Imported design' : `${topology.name.slice(0, 100)} (imported)`,
    elements: builder.elements,
    problems: [...groupBy(problems, ({ place, message }) => `${place}\n${message}`).values()].map(([first]) => first),
    view: { direction: topology.direction, titles: topology.titles, hiddenLayers: [...hiddenLayers] },
  };
}
