import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import type { ManagedResource, ResourceManager } from '#core/resources/managedResource.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { UNKNOWN, type Coverage, type Side } from './comparison.ts';

/** What the comparison needs of a design: `engine.analyze` provides it. */
export interface Analyzed {
  readonly design: Design;
  readonly index: DesignIndex;
  readonly paths: PathContext;
  readonly managed: readonly ManagedResource[];
  readonly managers: readonly ResourceManager[];
}

/** A compared design, with the element matches found so far. */
export interface MatchedSide extends Side {
  readonly names: Map<ElementId, string>;
  /** Maps each element to its counterpart in the other design. */
  readonly partners: Map<ElementId, ElementId>;
}

export function createSide({ design, index, paths, managed, managers }: Analyzed, isConfig: boolean): MatchedSide {
  const names = new Map<ElementId, string>();
  const byElement = groupBy(
    managed.flatMap((resource) => resource.elementIds.map((id) => ({ id, resource }))),
    ({ id }) => id,
  );
  return {
    design,
    isConfig,
    index,
    paths,
    managed,
    managers,
    names,
    partners: new Map(),
    managedFor: (id) => (byElement.get(id) ?? []).map(({ resource }) => resource),
    nameOf: (id) => (id === undefined ? 'none' : (names.get(id) ?? UNKNOWN)),
    known: (element, field) =>
      unknownFields(element, design).includes(field) ? UNKNOWN : String(fieldValue(element, field)),
  };
}

/** Finds which elements of `side` are described by the configuration files that the other design, `files`, was imported from. */
export function coverageOf(files: MatchedSide, side: MatchedSide): Coverage {
  const sources = new Set(files.design.imported?.sources);
  return {
    includes: (id) => id !== undefined && side.partners.has(id),
    describes: (formats, serverIds) =>
      formats.some((format) => sources.has(format)) &&
      (serverIds.length === 0 || serverIds.some((id) => side.partners.has(id))),
    hasFileOf: (format, serverId) => {
      const server = files.index.get(side.partners.get(serverId));
      return server !== undefined && sources.has(`${format}@${String(fieldValue(server, 'hostName'))}`);
    },
  };
}
