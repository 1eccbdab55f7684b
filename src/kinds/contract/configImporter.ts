import type { Comparison } from '../../compare/comparison.ts';
import type { DesignIndex } from '../../core/model/designIndex.ts';
import type { ElementBase, ElementType } from '../../core/model/element.ts';
import type { ManagedResource } from '../../core/resources/managedResource.ts';

/**
 * The phases of an import of configuration, in order. Each can build on the elements of those before it: the hosts, the storage
 * that they provide, the cluster managers with their resources, the exports of their mounts, and the mounts of fstab.
 */
export const IMPORT_PHASES = ['hosts', 'storage', 'managers', 'exports', 'mounts', 'finish'] as const;
export type ImportPhase = (typeof IMPORT_PHASES)[number];

/** What a kind does in each phase of one import. */
export type ImportSteps = Partial<Record<ImportPhase, () => void>>;

/** The part of a kind that imports configuration files and compares designs. The app loads it only for these. */
export interface ConfigImporter<Context> {
  start(context: Context): ImportSteps;
  /** The elements to replace once the design is complete, and what its cluster managers run is known. */
  readonly complete?: (index: DesignIndex, managed: readonly ManagedResource[]) => readonly ElementBase[];
  /** By the phase that adds the elements, because a key may use the names of earlier elements. */
  readonly comparisons: Partial<Record<ImportPhase, readonly Comparison[]>>;
  /** The first element of this type gives the design its title. */
  readonly mainType?: ElementType;
  /** The fields that identify an element in the whole design. Types that list the same field share its values. */
  readonly uniqueFields?: readonly (readonly [type: ElementType, field: string])[];
}
