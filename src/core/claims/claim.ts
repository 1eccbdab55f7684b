import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase, ElementCatalog, ElementType } from '../model/element.ts';
import { fieldValue } from '../model/fieldValue.ts';
import { groupBy } from '../model/groupBy.ts';

/** Values that can have only one owner, such as IP addresses. Elements of any type can claim them. */
export interface Namespace {
  /** For messages: "IP address". */
  readonly label: string;
  /** The form that all notations of a value share. Undefined for a text that is no such value. Default: the text. */
  keyOf?(text: string): string | undefined;
  /** The keys of the values that contain a value, such as the disk of a partition. */
  containersOf?(key: string): readonly string[];
  /** For messages: how a value relates to an element whose value contains it or is part of it. */
  readonly containment?: string;
  /** Compares two texts whose keys match, if keys are too coarse, as for port ranges. */
  overlap?(a: string, b: string): boolean;
}

/** A claimed value. Claims with the same `holder` do not conflict. Default holder: the element. */
export type ClaimedValue = string | number | { readonly text: string; readonly holder: string };

/** Declares what the elements of a type claim in a namespace. */
export interface ClaimType<T extends ElementBase = ElementBase> {
  readonly type: ElementType<T>;
  readonly namespace: Namespace;
  /** The field that holds the value, if a copy of the element gets another one. */
  readonly field?: string;
  /** For a claim without `field`: the field that it follows from. */
  readonly derivedFrom?: string;
  /** Default: the value of `field`. */
  valuesOf?(element: T, index: DesignIndex): readonly ClaimedValue[];
  /** The ids of the servers or other elements within which it owns the value. Default: the whole design. */
  scopesOf?(element: T, index: DesignIndex): readonly string[];
  /** Whether a claim may lie inside this one, like a partition of the OS disk. `inner` is undefined for a value that is being allocated. */
  admits?(element: T, inner: Claim | undefined, index: DesignIndex): boolean;
  /** Whether the other claim may describe the same thing, as a hypervisor can be both a fence device and a server. */
  tolerates?(element: T, other: Claim, index: DesignIndex): boolean;
  /** A conflict with a claim without precedence is reported only on the other element. */
  readonly hasPrecedence?: true;
  /** New values are unique in the whole design, because the element can later extend to other scopes. */
  readonly isAllocatedGlobally?: true;
}

export interface Claim {
  readonly type: ClaimType;
  readonly element: ElementBase;
  readonly text: string;
  readonly key: string;
  readonly holder: string;
  readonly scopes: readonly string[];
}

/** The scopes of a value that is unique in the whole design. */
const WHOLE_DESIGN = [''];

/** Returns its argument. It exists so that TypeScript infers the element type. */
export function defineClaim<T extends ElementBase>(
  claim: { readonly type: ElementType<T> } & NoInfer<Omit<ClaimType<T>, 'type'> & { readonly field?: keyof T }>,
): ClaimType<T> {
  return claim;
}

const declared = new WeakMap<ElementCatalog, ReadonlyMap<string | Namespace, readonly ClaimType[]>>();

/** Attaches the claims of all kinds to the catalog of their element types. */
export function declareClaims(catalog: ElementCatalog, types: readonly ClaimType[]): void {
  const byElementType = groupBy(types, ({ type }): string | Namespace => type.type);
  declared.set(catalog, new Map([...byElementType, ...groupBy(types, ({ namespace }) => namespace)]));
}

/** The declarations for an element type, given by name, or for a namespace. */
export function claimTypesOf(catalog: ElementCatalog, subject: string | Namespace): readonly ClaimType[] {
  return declared.get(catalog)?.get(subject) ?? [];
}

export function keyOf(namespace: Namespace, text: string): string | undefined {
  return text === '' ? undefined : namespace.keyOf ? namespace.keyOf(text) : text;
}

export function scopesOf(element: ElementBase, type: ClaimType, index: DesignIndex): readonly string[] {
  return type.scopesOf?.(element, index) ?? WHOLE_DESIGN;
}

/** What an element claims under one declaration. Empty and malformed values claim nothing. */
export function claimsOf(element: ElementBase, type: ClaimType, index: DesignIndex): readonly Claim[] {
  const values = type.valuesOf?.(element, index) ?? [(fieldValue(element, type.field ?? '') ?? '') as ClaimedValue];
  const claims: Claim[] = [];
  let scopes: readonly string[] | undefined;
  for (const value of values) {
    const text = typeof value === 'object' ? value.text : String(value);
    const key = keyOf(type.namespace, text);
    if (key === undefined) continue;
    scopes ??= scopesOf(element, type, index);
    claims.push({ type, element, text, key, holder: typeof value === 'object' ? value.holder : element.id, scopes });
  }
  return claims;
}
