import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId, ElementType } from '#core/model/element.ts';
import type { SourceLine } from '#core/model/imported.ts';
import type { Option } from '#core/model/optionList.ts';
import type { ManagedResource, ResourceManager } from '#core/resources/managedResource.ts';
import type { PathContext } from '#core/storage/offer.ts';
import type { Format } from '#import/config/formats.ts';
import { PACEMAKER_CONFIGURATION } from '#import/config/pacemakerFormats.ts';

/** Stands for a value that the imported files do not specify. A text that contains it is not compared. */
export const UNKNOWN = '\0';

/** One of the two designs being compared. */
export interface Side {
  readonly design: Design;
  /** True if it stands for configuration files, and not for the bundle of a design. */
  readonly isConfig: boolean;
  readonly index: DesignIndex;
  readonly paths: PathContext;
  readonly managed: readonly ManagedResource[];
  readonly managers: readonly ResourceManager[];
  /** The resources that the cluster manager runs for an element. */
  managedFor(id: ElementId): readonly ManagedResource[];
  /** The name shared by an element and its counterpart in the other design. `UNKNOWN` if the element has no name. */
  nameOf(id: ElementId | undefined): string;
  /** The value of a field as text, or `UNKNOWN`. */
  known<T extends ElementBase>(element: T, field: keyof T & string): string;
}

/** Describes what the other design's configuration files cover. */
export interface Coverage {
  /** Whether the files include one of the formats and describe one of the servers. */
  describes(formats: readonly Format[], serverIds: readonly ElementId[]): boolean;
  /** Whether the files include a file in this format from this server. */
  hasFileOf(format: Format, serverId: ElementId): boolean;
  /** Whether the files describe the element. */
  includes(id: ElementId | undefined): boolean;
}

/** Reads the value that is in effect, so that a default equals the same value written out. */
export type Reader<T> = (element: T, side: Side) => unknown;

/** How the elements of a type are matched between designs, and which of their fields configuration files specify. */
export interface Comparison<T extends ElementBase = ElementBase> {
  readonly type: ElementType<T>;
  /** The references to the elements that it is a part of. Two elements match only if these match. */
  readonly owners?: readonly string[];
  /** The keys by which an element is matched, best first. They may use the names of elements of types matched earlier. */
  keys(element: T, side: Side): readonly string[];
  /** Whether the second element replaces the first, although they have a key or their id in common. `isRedrawn` is true if an edit added it. */
  isReplacement?(pair: readonly [T, T], sides: readonly [Side, Side], isRedrawn: boolean): boolean;
  /** Whether the files would mention the element if it existed. Without this, the type is never reported as added or removed. */
  isExpected?(element: T, side: Side, files: Coverage): boolean;
  /** Whether the import added the element only because another element needs it. Such an element is not reported as added. */
  isAssumed?(element: T, side: Side): boolean;
  /** The keys of imported elements that an element accounts for, each with its type. */
  implies?(element: T, side: Side): readonly (readonly [type: string, key: string])[];
  readonly facts: readonly Facts<T>[];
  /** The imported statements of an element. Undefined if the element was created in the editor. */
  readonly statements?: (element: T, side: Side) => Statements | undefined;
  /** Looks up the value that an element has without the statement of a name. Default: none. */
  readonly unstated?: (element: T, side: Side) => (name: string) => string;
}

/** Named values from imported files. `isUnusual` marks values that the editor never produces, such as a node in standby. */
export type Statements = readonly {
  readonly name: string;
  readonly value: string;
  readonly isUnusual: boolean;
  /** The element that the statement configures, if only an imported element has it. It is not compared with a drawn element. */
  readonly elementId?: ElementId | undefined;
  readonly origin?: SourceLine | undefined;
}[];

/** The fields that certain file formats specify. `true` compares a field's value directly. */
export interface Facts<T> {
  readonly in: readonly Format[];
  readonly fields: Readonly<Partial<Record<keyof T & string, true | Reader<T>>>>;
}

export function defineComparison<T extends ElementBase>(
  comparison: { readonly type: ElementType<T> } & Comparison<NoInfer<T>>,
): Comparison {
  return comparison as unknown as Comparison;
}

export const PACEMAKER: readonly Format[] = PACEMAKER_CONFIGURATION;
export const MANAGERS: readonly Format[] = [...PACEMAKER, 'reactor'];

/** Treats an unset value as unknown: the bundle generator chooses it, so it is not compared with the files. */
export const orUnknown = (value: unknown): unknown => value ?? UNKNOWN;

/** Sorts a list whose order is irrelevant to the comparison. */
export function sorted(texts: Iterable<string>): readonly string[] {
  return [...new Set(texts)].sort((a, b) => (a < b ? -1 : 1));
}

/** Formats options as sorted texts, so that their order does not affect the comparison. */
export function optionTexts(options: readonly (Option & { readonly section?: string })[] = []): readonly string[] {
  return sorted(
    options.map(({ section, name, value }) => `${section === undefined ? '' : `${section}.`}${name}=${value}`),
  );
}

export function namesOf(ids: readonly ElementId[] | undefined, side: Side): readonly string[] {
  return sorted((ids ?? []).map((id) => side.nameOf(id)));
}
