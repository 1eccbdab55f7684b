import { z } from '../schema.ts';
import { elementOriginSchema, type ElementOrigin } from './imported.ts';
import { MAX_NAME_LENGTH, MAX_NOTE_LENGTH } from './nameLength.ts';
import { ELEMENT_ID, ref, referencePaths, type ReferencePath } from './reference.ts';

export type ElementId = string;

/** The fields common to all elements. Anything that can be selected, can fail or can have a finding is an element. */
export interface ElementBase {
  readonly id: ElementId;
  readonly type: string;
  /** The display name: free text, not necessarily unique. Configuration files use separate, validated name fields. */
  readonly name: string;
  /** Rank among its siblings; ties are broken by id. */
  readonly order: number;
  /** The author's annotation. It appears in diagrams and reports, and has no effect on the configuration. */
  readonly note?: string;
  /** The frame that the element is drawn in. It has no effect on the configuration. */
  readonly frameId?: ElementId;
  /** Present if the element was imported from configuration files. */
  readonly imported?: ElementOrigin;
  /** By field: whether the user has typed or confirmed the value, whether it follows a typed name, or the example that Quorate has made up. */
  readonly valueOrigins?: Readonly<Record<string, 'entered' | 'named' | `example:${string}`>>;
  /** The identifiers that a plan has carried over from running hosts, by key. They override those that the generators derive. */
  readonly identifiers?: Readonly<Record<string, string>>;
}

/** Describes an element's place in the nesting of boxes that the editor, the outline and the clipboard use. */
export interface Box {
  /** A container holds other boxes; a leaf holds none. A chip is an accessory, such as a fence device or network, listed after leaves. */
  readonly form: 'container' | 'leaf' | 'chip';
  /** The name of an icon of the app; by default, the name of the type. */
  readonly icon?: string;
  /** Orders siblings: storage users first, then switches, then storage. */
  readonly tier?: 'switch' | 'storage';
  /** The box's container, if that is not its nearest container ancestor. */
  readonly insideId?: ElementId;
  /** If true, the box is placed in the smallest location that contains all its members. */
  readonly followsMembers?: boolean;
}

/** An element type: its schema and its labels. */
export interface ElementType<T extends ElementBase = ElementBase> {
  readonly type: string;
  readonly label: string;
  /** One sentence for help texts and the palette. */
  readonly summary: string;
  readonly schema: z.ZodType<T>;
  /** Field schemas in the order in which the inspector shows them. */
  readonly fields: Readonly<Record<string, z.ZodType>>;
  /** True if a scenario can fail the element directly. A relation fails only with the elements that it connects. */
  readonly canFail: boolean;
  /** True for infrastructure that independent clusters can share, such as a network. Arrow ends aside, it refers only to shared types. */
  readonly isShared: boolean;
  /** True for a type that describes the deployment to its readers, and of which nothing is installed on a host. */
  readonly isDescriptive: boolean;
  /** True if the name is only a label in the diagram, and may be empty. */
  readonly isNameOptional: boolean;
  /** True if the name is the element's ID in the configuration. */
  readonly isNameIdentifier: boolean;
  /** The fields that can name the element's parent in the outline. The first one that is set applies. */
  readonly parents: readonly string[];
  /**
   * For a membership type, the field that refers to the member. The membership takes the member's name, and the member is nested in the
   * membership's parent.
   */
  readonly namedAfter: string | undefined;
  /** For a container that lists its members in `field`: it is drawn around them, or around what their field `through` names. See `containerMembers`. */
  readonly surrounds: { readonly field: string; readonly through: string } | undefined;
  readonly references: readonly ReferencePath[];
  /** The element without what the faults in an imported status have left in its statements. */
  readonly asRepaired: ((element: ElementBase) => ElementBase) | undefined;
  /** How the element is nested as a box. Undefined for a relation, such as an address or a brick, which has no box. */
  boxOf(element: T): Box | undefined;
}

/** The TypeScript type of the elements that an ElementType describes. */
export type ElementOf<E> = E extends ElementType<infer T> ? T : never;

interface ElementWords<Fields> {
  readonly label: string;
  readonly summary: string;
  readonly parents?: readonly string[];
  readonly namedAfter?: string;
  readonly surrounds?: ElementType['surrounds'];
  readonly canFail?: boolean;
  readonly isShared?: boolean;
  readonly isDescriptive?: boolean;
  readonly isNameOptional?: boolean;
  readonly isNameIdentifier?: boolean;
  /** The schema of `imported.statements`. Without a schema, elements of this type keep no imported statements. */
  readonly statements?: z.ZodType;
  readonly asRepaired?: ElementType['asRepaired'];
  readonly box?: Box | ((fields: Fields) => Box | undefined);
}

const baseShape = {
  id: z.string().regex(ELEMENT_ID),
  name: z.string().max(MAX_NAME_LENGTH),
  order: z.int().min(-1_000_000).max(1_000_000),
  note: z.string().max(MAX_NOTE_LENGTH).exactOptional(),
  frameId: ref('frame', 'clear').exactOptional(),
  imported: elementOriginSchema.exactOptional(),
  valueOrigins: z
    .record(
      z.string().regex(/^[a-z]\w{0,40}$/),
      z
        .string()
        .regex(/^entered$|^named$|^example:/, 'Expected "entered", "named", or "example:" followed by the value'),
    )
    .exactOptional(),
  identifiers: z
    .record(z.string().regex(/^[a-z]{1,20}(?::.{0,1000})?$/), z.string().regex(/^\w[\w.+-]{0,999}$/))
    .exactOptional(),
};

/** Declares an element type. Unknown fields are rejected, so that a misspelled field is never lost silently. */
export function defineElement<const N extends string, S extends Record<string, z.ZodType>>(
  type: N,
  words: ElementWords<NoInfer<Readonly<z.output<z.ZodObject<S>>>>>,
  fields: S,
): ElementType<ElementBase & { readonly type: N } & Readonly<z.output<z.ZodObject<S>>>> {
  const imported = words.statements
    ? elementOriginSchema.extend({ statements: words.statements.exactOptional() }).exactOptional()
    : baseShape.imported;
  const schema = z.strictObject({ ...baseShape, imported, type: z.literal(type), ...fields });
  return {
    type,
    label: words.label,
    summary: words.summary,
    schema: schema as unknown as z.ZodType<ElementBase & { readonly type: N } & Readonly<z.output<z.ZodObject<S>>>>,
    fields,
    parents: words.parents ?? [],
    namedAfter: words.namedAfter,
    surrounds: words.surrounds,
    asRepaired: words.asRepaired,
    canFail: words.canFail ?? false,
    isShared: words.isShared ?? false,
    isDescriptive: words.isDescriptive ?? false,
    isNameOptional: words.isNameOptional ?? false,
    isNameIdentifier: words.isNameIdentifier ?? false,
    references: referencePaths(schema),
    boxOf: (element) => (typeof words.box === 'function' ? words.box(element) : words.box),
  };
}

/** True if the element is of the given type. It is a TypeScript type guard. */
export function isA<T extends ElementBase>(type: ElementType<T>, element: ElementBase | undefined): element is T {
  return element?.type === type.type;
}

/** All element types of an engine, by name. */
export type ElementCatalog = ReadonlyMap<string, ElementType>;

/** The fields specific to an element's type, without the fields common to all elements. */
export type FieldsOf<T> = Omit<T, keyof ElementBase | 'type'>;
