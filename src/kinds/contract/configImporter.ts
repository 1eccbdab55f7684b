import type { Comparison } from '#compare/comparison.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementType } from '#core/model/element.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import type { ViewContext } from './kind.ts';

/**
 * The phases of a configuration import, in order: hosts, storage, cluster managers and their resources, NFS exports, fstab mounts. Each phase can
 * use the elements of earlier phases.
 */
export const IMPORT_PHASES = ['hosts', 'storage', 'managers', 'exports', 'mounts', 'finish'] as const;
export type ImportPhase = (typeof IMPORT_PHASES)[number];

/** The function that a kind runs in each phase of an import. */
export type ImportSteps = Partial<Record<ImportPhase, () => void>> & {
  /** Runs last, with the design of all phases, to report what its bundle would do differently from the files. */
  readonly review?: (design: Pick<ViewContext, 'index' | 'managers'>) => void;
};

/** The part of a kind that imports configuration files and compares designs. The app loads it on demand. */
export interface ConfigImporter<Context> {
  start(context: Context): ImportSteps;
  /** Returns the elements to update after all phases, when it is known which resources the cluster managers run. */
  readonly complete?: (index: DesignIndex, managed: readonly ManagedResource[]) => readonly ElementBase[];
  /** How to match and compare elements, grouped by import phase: a key may use the names of elements from earlier phases. */
  readonly comparisons: Partial<Record<ImportPhase, readonly Comparison[]>>;
  /** The first element of this type gives the design its title. */
  readonly mainType?: ElementType;
  /** The fields that identify an element in the whole design. Values must be unique across all types that list the same field. */
  readonly uniqueFields?: readonly (readonly [type: ElementType, field: string])[];
}
