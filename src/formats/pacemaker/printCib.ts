import { groupBy } from '#core/model/groupBy.ts';
import type { Option } from '#core/model/optionList.ts';
import {
  INFINITY,
  isNo,
  isPair,
  isYes,
  printScore,
  lastOptionValue,
  type Cib,
  type CibConstraint,
  type CibLocation,
  type CibOperation,
  type CibResource,
  type FlatXml,
} from './cib.ts';

/** An XML element without text. Its children inherit `elementIds`. */
export interface CibElement {
  readonly tag: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: readonly CibElement[];
  readonly elementIds?: readonly string[];
}

type Values = Readonly<Record<string, string | undefined>>;

function element(
  tag: string,
  values: Values,
  children: readonly CibElement[] = [],
  elementIds?: readonly string[],
): CibElement {
  const given = Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, inSchemaSpelling(name, value)] as const],
  );
  return { tag, attributes: Object.fromEntries(given), children, ...(elementIds && { elementIds }) };
}

/** pcs and crmsh accept other spellings of these attributes, and convert them. The schema of the CIB has only one. */
function inSchemaSpelling(name: string, value: string): string {
  if (/^(?:(?:with-)?rsc-)?role$/.test(name)) return value.charAt(0).toUpperCase() + value.slice(1).toLowerCase();
  if (name === 'on-fail') return value.toLowerCase();
  const isSwitch = /^(?:symmetrical|enabled|record-pending)$/.test(name) && (isYes(value) || isNo(value));
  return isSwitch ? String(isYes(value)) : value;
}

function valuesOf(options: readonly Option[] = []): Values {
  return Object.fromEntries(options.map(({ name, value }) => [name, value]));
}

/** Replaces the characters that are not valid in an XML id. */
function idPart(text: string): string {
  return text.replaceAll(/[^\w.-]/g, '_');
}

/** A set of name-value pairs, or nothing if it is empty. */
function nvset(
  tag: string,
  owner: string,
  options: readonly Option[] | undefined,
  id = `${owner}-${tag}`,
): readonly CibElement[] {
  const pairs = Object.entries(valuesOf(options)).sort(([a], [b]) => (a < b ? -1 : 1));
  const children = pairs.map(([name, value]) => element('nvpair', { id: `${id}-${idPart(name)}`, name, value }));
  return children.length > 0 ? [element(tag, { id }, children)] : [];
}

function unflatten(xml: FlatXml): readonly CibElement[] {
  const lists: CibElement[][] = [[]];
  for (const { depth, tag, attributes } of xml) {
    const children: CibElement[] = [];
    lists[depth]?.push(element(tag, valuesOf(attributes), children));
    lists[depth + 1] = children;
  }
  return lists[0] ?? [];
}

/** Builds the `configuration` element of a CIB. An `OtherStatement` without XML is omitted, so check for those first. */
export function printCib(cib: Cib): CibElement {
  const others = groupBy(cib.others, ({ section, ownerId = '' }) => `${section} ${ownerId}`);
  const kept = (section: string, ownerId = ''): readonly CibElement[] =>
    (others.get(`${section} ${ownerId}`) ?? []).flatMap(({ xml = [] }) => unflatten(xml));
  const byId = new Map(cib.resources.map((resource) => [resource.id, resource]));
  const nested = new Set(cib.resources.flatMap((one) => (one.form === 'primitive' ? [] : one.memberIds)));
  const printResource = (resource: CibResource, level = 0): CibElement => {
    const { id, elementIds } = resource;
    const sets = [
      ...kept('resource', id),
      ...nvset('instance_attributes', id, resource.parameters),
      ...nvset('meta_attributes', id, resource.meta),
    ];
    if (resource.form !== 'primitive') {
      const members = level > 1 ? [] : resource.memberIds.flatMap((member) => byId.get(member) ?? []);
      return element(
        resource.form,
        { id },
        [...members.map((member) => printResource(member, level + 1)), ...sets],
        elementIds,
      );
    }
    const { standard, provider, type } = resource.agent;
    const operations = element('operations', {}, printOperations(id, resource.operations));
    return element(
      'primitive',
      { id, class: standard, provider, type },
      [...sets, ...nvset('utilization', id, resource.utilization), operations],
      elementIds,
    );
  };
  const nodes = cib.nodes.map(({ name, id = name, attributes, utilization, elementIds }) => {
    const owner = `nodes-${idPart(id)}`;
    const sets = [
      ...kept('node', name),
      ...nvset('instance_attributes', owner, attributes, owner),
      ...nvset('utilization', owner, utilization),
    ];
    return element('node', { id, uname: name }, sets, elementIds);
  });
  const constraints = [...cib.locations, ...cib.constraints]
    .sort((a, b) => (a.rank ?? INFINITY) - (b.rank ?? INFINITY))
    .map((one) => ('sets' in one ? printConstraint(one) : printLocation(one)));
  const levels = cib.levels.map(({ target, index, deviceIds, elementIds }) =>
    element(
      'fencing-level',
      { id: `fl-${idPart(target)}-${index}`, target, index: String(index), devices: deviceIds.join(',') },
      [],
      elementIds,
    ),
  );
  const sections: readonly (readonly [string, readonly CibElement[]])[] = [
    ['crm_config', nvset('cluster_property_set', '', cib.properties, 'cib-bootstrap-options')],
    ['nodes', nodes],
    ['resources', [...byId.values()].filter(({ id }) => !nested.has(id)).map((top) => printResource(top))],
    ['constraints', constraints],
    ['fencing-topology', levels],
    ['rsc_defaults', nvset('meta_attributes', 'rsc_defaults', cib.resourceDefaults)],
    ['op_defaults', nvset('meta_attributes', 'op_defaults', cib.operationDefaults)],
    ['acls', []],
    ['tags', []],
    ['alerts', []],
  ];
  const printed = sections.map(([tag, own]) =>
    element(tag, {}, tag.endsWith('_defaults') ? [...kept(tag), ...own] : [...own, ...kept(tag)]),
  );
  return element(
    'configuration',
    {},
    printed.filter(({ children }, at) => at < 4 || children.length > 0),
  );
}

function printOperations(owner: string, operations: readonly CibOperation[]): readonly CibElement[] {
  const ids = new Set<string>();
  return operations.map(({ name, settings, parameters }, at) => {
    const interval = lastOptionValue(settings, 'interval') ?? '0s';
    const base = `${owner}-${idPart(name)}-interval-${idPart(interval)}`;
    const id = ids.has(base) ? `${base}-${at}` : base;
    ids.add(id);
    // Pacemaker 2 no longer accepts `requires` on an operation.
    return element(
      'op',
      { id, name, interval, ...valuesOf(settings), requires: undefined },
      nvset('instance_attributes', id, parameters),
    );
  });
}

function printLocation({
  id,
  resourceId,
  node,
  rule,
  role,
  score,
  scoreAttribute,
  options,
  elementIds,
}: CibLocation): CibElement {
  const own = { id, rsc: resourceId, ...valuesOf(options) };
  if (!rule) return element('rsc_location', { ...own, node, score: printScore(score), role }, [], elementIds);
  const amount = scoreAttribute === undefined ? { score: printScore(score) } : { 'score-attribute': scoreAttribute };
  const expressions = rule.expressions.map(({ id: given, attribute, operation, value, type }, at) =>
    element('expression', { id: given ?? `${id}-rule-expr-${at}`, attribute, operation, value, type }),
  );
  const printed = element(
    'rule',
    { id: `${id}-rule`, 'boolean-op': rule.isOr ? 'or' : undefined, role, ...amount },
    expressions,
  );
  return element('rsc_location', own, [printed], elementIds);
}

function printConstraint(constraint: CibConstraint): CibElement {
  const { id, type, score, sets, options, elementIds } = constraint;
  const isOrder = type === 'order';
  const rest = { ...(isOrder ? { kind: score > 0 ? undefined : 'Optional' } : {}), ...valuesOf(options) };
  const [first, second] = sets.map(({ members }) => members[0]);
  if (isPair(constraint) && first && second) {
    const sides = isOrder
      ? {
          first: first.id,
          'first-action': first.qualifier,
          then: second.id,
          'then-action': second.qualifier ?? (first.qualifier && 'start'),
        }
      : {
          rsc: first.id,
          'with-rsc': second.id,
          score: printScore(score),
          'rsc-role': first.qualifier,
          'with-rsc-role': second.qualifier,
        };
    return element(`rsc_${type}`, { id, ...sides, ...rest }, [], elementIds);
  }
  const printed = sets.map(({ members, isSequential, options: own }, at) =>
    element(
      'resource_set',
      {
        id: `${id}-set-${at}`,
        [isOrder ? 'action' : 'role']: members[0]?.qualifier,
        sequential: isSequential ? undefined : 'false',
        ...valuesOf(own),
      },
      members.map((member) => element('resource_ref', { id: member.id })),
    ),
  );
  return element(`rsc_${type}`, { id, score: isOrder ? undefined : printScore(score), ...rest }, printed, elementIds);
}
