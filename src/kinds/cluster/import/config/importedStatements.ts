import { sorted, type Side, type Statements } from '#compare/comparison.ts';
import type { Option } from '#core/model/optionList.ts';
import { kindOf, readSeconds } from '#formats/pacemaker/agents.ts';
import {
  isNo,
  isYes,
  printAgent,
  printScore,
  sidesOf,
  lastOptionValue,
  type Cib,
  type CibLocation,
  type CibPrimitive,
  type Side as ConstraintSide,
  type Statement,
} from '#formats/pacemaker/cib.ts';
import { matchOf } from '#formats/pacemaker/pacemakerConfig.ts';
import { mergedCib } from '../../model/effectiveCib.ts';
import { Member, type Cluster } from '../../model/elements.ts';
import { deletedIds, importedCibOf } from '../../model/importedCib.ts';
import { isTemporary } from '../../model/mergeCib.ts';
import { arrangeUnits } from '../../model/units.ts';
import { STATUS_PROPERTY } from './mergePacemaker.ts';

type Entry = readonly [name: string, value: string, at: Statement['at'], resourceId?: string];

/** The imported statements that map to no design field, normalized so that CIB, crmsh and pcs input compare equal. */
export function importedStatements(cluster: Cluster, { index, managed }: Side): Statements | undefined {
  const imported = importedCibOf(cluster);
  if (!imported) return undefined;
  const memberIds = index.by(Member, 'clusterId', cluster.id).map(({ serverId }) => serverId);
  const units = arrangeUnits(managed, memberIds);
  const deleted = deletedIds(imported, (id) => index.get(id) !== undefined);
  const { cib, primitiveIds } = mergedCib(imported, units, memberIds, { withAbsentUnits: false, deleted });
  const generated = new Map(
    units.flatMap(({ resources }) =>
      resources
        // No field holds the clients of an export to a subnet, so its parameters are compared here.
        .filter(({ elementIds }) => !index.get(elementIds[0])?.imported?.statements)
        .map(({ id, parameters }) => [primitiveIds.get(id), parameters] as const),
    ),
  );
  // A fence device that is added to an imported design has no statements.
  const deviceIds = new Map(
    imported.resources.map((one) => [one.id, one.form === 'primitive' ? one.fence?.deviceId : undefined]),
  );
  // A priority fencing delay includes the default priority.
  const resourceDefaults = cib.resourceDefaults.filter(
    ({ name, value }) => cluster.priorityDelay === undefined || name !== 'priority' || value !== '1',
  );
  const statements = (entries: readonly Entry[], isUnusual: boolean): Statements =>
    entries.map(([name, value, at, resourceId = '']) => ({
      name,
      value,
      isUnusual,
      elementId: deviceIds.get(resourceId),
      origin: at && { ...at, text: '' },
    }));
  const usual = usualEntries({ ...cib, resourceDefaults }, (id, name) => Object.hasOwn(generated.get(id) ?? {}, name));
  return [...statements(unusualEntries(cib), true), ...statements(usual, false)];
}

/** The statements that a design drawn in the editor never has, such as a node in standby. */
function unusualEntries({ nodes, locations, others, status }: Cib): readonly Entry[] {
  return [
    ...nodes.flatMap(({ name, attributes, at }) => {
      const all = [...attributes, ...(status?.attributes.filter(({ node }) => node === name) ?? [])];
      return ['standby', 'maintenance'].flatMap((mode): Entry[] =>
        isYes(lastOptionValue(all, mode)) ? [[`The ${mode} mode of ${name}`, 'on', at]] : [],
      );
    }),
    ...locations
      .filter(isTemporary)
      .map((one): Entry => [`The leftover constraint ${one.id}`, `${printScore(one.score)} ${targetOf(one)}`, one.at]),
    ...others.map(({ kind, id, at }): Entry => [`The ${kind} ${id}`.trim(), 'set', at]),
  ];
}

/** `isGenerated` tests whether the fields of the design give a resource a parameter. */
function usualEntries(cib: Cib, isGenerated: (id: string, parameter: string) => boolean): readonly Entry[] {
  const settings = (
    what: string,
    owner: string,
    options: readonly Option[] = [],
    at?: Statement['at'],
  ): readonly Entry[] =>
    options.map(({ name, value }) => [
      `The ${what} ${name.replace(/^master-/, 'promoted-')}${owner && ` of ${owner}`}`,
      value,
      at,
    ]);
  return [
    ...settings(
      'property',
      '',
      cib.properties.filter(({ name }) => !STATUS_PROPERTY.test(name)),
    ),
    ...settings('resource default', '', cib.resourceDefaults),
    ...settings('operation default', '', cib.operationDefaults),
    ...cib.nodes.flatMap(({ name, attributes, utilization, at }) => [
      ...settings(
        'attribute',
        name,
        attributes.filter((one) => !/^(?:standby|maintenance)$/.test(one.name)),
        at,
      ),
      ...settings('capacity', name, utilization, at),
    ]),
    ...cib.resources.flatMap((resource): readonly Entry[] => {
      const { id, at } = resource;
      if (resource.form !== 'primitive')
        return [
          [`The ${resource.form} ${id}`, resource.memberIds.join(' '), at],
          ...settings('meta attribute', id, resource.meta, at),
        ];
      const hasElement = resource.elementIds !== undefined || kindOf(resource) === 'fence';
      const hasField = ({ name }: Option): boolean => kindOf(resource) === 'fence' || isGenerated(id, name);
      return [
        [`The resource ${id}`, hasElement ? 'defined' : printAgent(resource.agent), at, id],
        ...settings(
          'parameter',
          id,
          resource.parameters.filter((one) => !hasField(one)),
          at,
        ),
        ...settings('meta attribute', id, hasElement ? [] : resource.meta, at),
        ...settings('utilization', id, resource.utilization, at),
        ...operationEntries(resource),
      ];
    }),
    ...cib.locations.flatMap((one): Entry[] =>
      isTemporary(one)
        ? []
        : [
            [
              `The score of ${sideText({ id: one.resourceId, qualifier: one.role })} ${targetOf(one)}`,
              one.scoreAttribute ?? printScore(one.score),
              one.at,
              one.resourceId,
            ],
          ],
    ),
    ...cib.constraints.flatMap((constraint) =>
      [...sidesOf(constraint)].map(([a, b]): Entry => {
        const { type, score, at, options } = constraint;
        const strength = type === 'colocation' ? printScore(score) : score > 0 ? 'mandatory' : 'optional';
        return [
          `The ${type} of ${sideText(a)} ${type === 'order' ? 'before' : 'with'} ${sideText(b)}`,
          [
            strength,
            ...otherSettings([...(options ?? []), ...constraint.sets.flatMap((set) => set.options ?? [])]),
          ].join(', '),
          at,
        ];
      }),
    ),
  ];
}

function operationEntries({ id, operations, at }: CibPrimitive): readonly Entry[] {
  return operations.map(({ name, settings, parameters = [] }) => {
    const texts = ['interval', 'timeout'].flatMap((one) => {
      const seconds = readSeconds(lastOptionValue(settings, one) ?? '0');
      return seconds === 0 ? [] : `${one} ${seconds} s`;
    });
    const owner = sideText({ id, qualifier: lastOptionValue(settings, 'role') });
    return [
      `The ${name} operation of ${owner}`,
      [...texts, ...otherSettings([...settings, ...parameters])].join(', ') || 'default',
      at,
      id,
    ];
  });
}

/** The remaining non-default settings of an operation or constraint, which its description does not already show. */
function otherSettings(options: readonly Option[]): readonly string[] {
  const isShown = ({ name, value }: Option): boolean =>
    !/^(?:interval|timeout|role|score|kind|description|requires)$/.test(name) &&
    (!/^(?:symmetrical|enabled|require-all)$/.test(name) || isNo(value));
  return sorted(options.filter(isShown).map(({ name, value }) => `${name} ${value}`));
}

function sideText({ id, qualifier = 'start' }: ConstraintSide): string {
  const standard = qualifier.toLowerCase().replace('master', 'promoted').replace('slave', 'unpromoted');
  return standard.startsWith('start') ? id : `${id} (${standard})`;
}

function targetOf(location: CibLocation): string {
  const { rule } = location;
  const { match, names } = matchOf(location);
  const tests = rule?.expressions.map(({ attribute, operation, value = '' }) =>
    `${attribute} ${operation} ${value}`.trim(),
  );
  return tests && match !== 'nodes'
    ? `where ${tests.join(rule?.isOr ? ' or ' : ' and ')}`
    : `on ${names.join(' and ')}`;
}
