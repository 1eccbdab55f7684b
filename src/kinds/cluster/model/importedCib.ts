import type { ElementBase } from '#core/model/element.ts';
import type { Option } from '#core/model/optionList.ts';
import { z } from '#core/schema.ts';
import type { Agent, Cib, CibCollection, CibNode, CibPrimitive } from '#formats/pacemaker/cib.ts';

/** What the design generated for a resource at import time. Any later difference counts as a user edit. */
export interface Baseline {
  /** Identifies the managed resource even after it is renamed. */
  readonly key: string;
  readonly agent: Agent;
  readonly parameters: readonly Option[];
  readonly meta: readonly Option[];
  /** The timeout of each operation. Designs from earlier releases lack this and the next two. */
  readonly timeouts?: Readonly<Record<string, string>> | undefined;
  /** The `on-fail` of its monitor, or an empty text. */
  readonly onFail?: string | undefined;
  /** The same number for the resources that the design ran as one group. */
  readonly unit?: number | undefined;
  /** The resource's servers and preference (`locations`), and what it depends on (`dependencies`). */
  readonly locations: string;
  readonly dependencies: string;
}

export interface ImportedPrimitive extends CibPrimitive {
  /** What the design generated for this primitive at import time. Absent if no design element represents it. */
  readonly baseline?: Baseline | undefined;
  /** The mounts or the service that this primitive manages, but that Quorate would start at boot, such as an NFS mount on every node. */
  readonly bootIds?: readonly string[] | undefined;
  /** For a fence device: its element, and that element's fields when it was imported. */
  readonly fence?: { readonly deviceId: string; readonly fields: string } | undefined;
}

/** The Pacemaker configuration of an imported cluster, without the properties that map to a design field. */
export interface ImportedCib extends Cib {
  readonly nodes: readonly (CibNode & { readonly serverId: string })[];
  readonly resources: readonly (ImportedPrimitive | CibCollection)[];
  /** The keys of the managed resources that the design generated, but the cluster did not have. */
  readonly absentKeys: readonly string[];
}

/** The configuration that a cluster was imported with. */
export function importedCibOf({
  imported,
  manager,
}: ElementBase & { readonly manager?: string | undefined }): ImportedCib | undefined {
  return manager === 'drbd-reactor' ? undefined : (imported?.statements as ImportedCib | undefined);
}

/** Returns the cluster with its imported configuration replaced or removed. */
export function withImportedCib<T extends ElementBase>(cluster: T, statements: ImportedCib | undefined): T {
  if (!cluster.imported) return cluster;
  const { statements: _, ...origin } = cluster.imported;
  return { ...cluster, imported: { ...origin, ...(statements && { statements }) } };
}

/** The cluster without the fail counts and promotion scores of its status, which keep resources off the nodes that had faults. */
export function asRepaired(cluster: ElementBase): ElementBase {
  const cib = importedCibOf(cluster);
  if (!cib?.status) return cluster;
  const attributes = cib.status.attributes.filter(({ name }) => !/^(?:fail-count|master)-/.test(name));
  return withImportedCib(cluster, { ...cib, status: { ...cib.status, attributes } });
}

/** The ids of the fence devices, and of the resources that would start at boot, whose elements have been deleted. */
export function deletedIds({ resources }: ImportedCib, hasElement: (id: string) => boolean): ReadonlySet<string> {
  return new Set(
    resources.flatMap((one) => {
      const elementIds = one.form === 'primitive' ? (one.fence ? [one.fence.deviceId] : one.bootIds) : undefined;
      return elementIds && !elementIds.some(hasElement) ? one.id : [];
    }),
  );
}

/** Serializes the fields of a fence device, so that a later edit can be detected. */
export function fenceFields(device: object): string {
  const fields = Object.entries(device).filter(([name]) => !/^(?:name|order|note|imported)$/.test(name));
  return JSON.stringify(
    fields.sort(([a], [b]) => (a < b ? -1 : 1)),
    (_, value: unknown) =>
      typeof value === 'object' && value !== null && !Array.isArray(value)
        ? Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))
        : value,
  );
}

/** The target of a fence device with these serialized fields, if it has exactly one. */
export function onlyTargetIn(fields: string): string | undefined {
  return /"targetIds",\["([^"]*)"\]/.exec(fields)?.[1];
}

const text = z.string();
const xmlName = z.string().regex(/^[A-Za-z_][\w.:-]*$/);
const options = z.array(z.strictObject({ name: text, value: text }));
/** Options that are written as XML attributes. */
const attributes = z.array(z.strictObject({ name: xmlName, value: text }));
const at = z.strictObject({ file: text, line: z.int().min(1) }).optional();
const agent = z.strictObject({ standard: text, provider: text.optional(), type: text });
const statement = { id: text, at };
const expression = z.strictObject({ attribute: text, operation: text, value: text.optional(), type: text.optional() });
const set = z.strictObject({
  members: z.array(z.strictObject({ id: text, qualifier: text.optional() })),
  isSequential: z.boolean(),
  options: attributes.optional(),
});

const primitive = z.strictObject({
  ...statement,
  form: z.literal('primitive'),
  agent,
  parameters: options,
  meta: options,
  utilization: options.optional(),
  operations: z.array(z.strictObject({ name: text, settings: attributes, parameters: options.optional() })),
  baseline: z
    .strictObject({
      key: text,
      agent,
      parameters: options,
      meta: options,
      timeouts: z.record(text, text).optional(),
      onFail: text.optional(),
      unit: z.int().optional(),
      locations: text,
      dependencies: text,
    })
    .optional(),
  bootIds: z.array(text).optional(),
  fence: z.strictObject({ deviceId: text, fields: text }).optional(),
});

export const importedCibSchema: z.ZodType<ImportedCib> = z.strictObject({
  nodes: z.array(
    z.strictObject({ id: text.optional(), at, name: text, serverId: text, attributes: options, utilization: options }),
  ),
  properties: options,
  resourceDefaults: options,
  operationDefaults: options,
  resources: z.array(
    z.union([
      primitive,
      z.strictObject({
        ...statement,
        form: z.enum(['group', 'clone']),
        memberIds: z.array(text),
        meta: options,
        parameters: options.optional(),
      }),
    ]),
  ),
  locations: z.array(
    z.strictObject({
      ...statement,
      resourceId: text,
      score: z.int(),
      scoreAttribute: text.optional(),
      role: text.optional(),
      node: text.optional(),
      rule: z.strictObject({ isOr: z.boolean(), expressions: z.array(expression) }).optional(),
      options: attributes.optional(),
    }),
  ),
  constraints: z.array(
    z.strictObject({
      ...statement,
      type: z.enum(['colocation', 'order']),
      score: z.int(),
      sets: z.array(set),
      options: attributes.optional(),
    }),
  ),
  levels: z.array(z.strictObject({ at, target: text, index: z.int(), deviceIds: z.array(text) })),
  others: z.array(
    z.strictObject({
      ...statement,
      kind: text,
      section: text,
      ownerId: text.optional(),
      resourceIds: z.array(text),
      xml: z.array(z.strictObject({ depth: z.int().min(0).max(64), tag: xmlName, attributes })).optional(),
      text: text.optional(),
    }),
  ),
  status: z
    .strictObject({
      running: z.array(z.strictObject({ id: text, node: text, isPromoted: z.boolean() })),
      attributes: z.array(z.strictObject({ node: text, name: text, value: text })),
      isSummary: z.literal(true).optional(),
    })
    .optional(),
  absentKeys: z.array(text),
});
