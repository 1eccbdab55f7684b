import { matchOf, type PacemakerConfig } from '#formats/pacemaker/pacemakerConfig.ts';
import type { Setting } from '#formats/config/source.ts';
import { isPromotedRole, printAgent } from '#formats/pacemaker/cib.ts';
import type { Copy } from '#import/config/reportConflicts.ts';
import { pairsOf } from './resourceGraph.ts';

/** Properties that Pacemaker maintains itself. */
export const STATUS_PROPERTY =
  /^(?:dc[-_]version|last-lrm-refresh|cluster-infrastructure|have-watchdog|expected-quorum-votes|cluster-name)$/;

/** Merges partial Pacemaker configurations. One that repeats a resource is a duplicate, so it is compared instead of merged. */
export function mergePacemaker(configs: readonly PacemakerConfig[]): {
  readonly config: PacemakerConfig | undefined;
  readonly copies: readonly Copy[];
} {
  const [parts, others]: [PacemakerConfig[], PacemakerConfig[]] = [[], []];
  const ids = new Set<string>();
  for (const config of configs) {
    const isCopy = config.resources.some(({ id }) => ids.has(id));
    (isCopy ? others : parts).push(config);
    if (!isCopy) for (const { id } of config.resources) ids.add(id);
  }
  const config = parts[0] && {
    at: parts[0].at,
    nodes: configs.flatMap(({ nodes }) => nodes),
    properties: parts.flatMap(({ properties }) => properties),
    resourceDefaults: parts.flatMap(({ resourceDefaults }) => resourceDefaults),
    operationDefaults: parts.flatMap(({ operationDefaults }) => operationDefaults),
    resources: parts.flatMap(({ resources }) => resources),
    locations: parts.flatMap(({ locations }) => locations),
    constraints: parts.flatMap(({ constraints }) => constraints),
    levels: parts.flatMap(({ levels }) => levels),
    others: parts.flatMap((part) => part.others),
    status: (configs.find(({ status, nodes }) => status && nodes.length > 0) ?? configs.find(({ status }) => status))
      ?.status,
  };
  return { config, copies: config && others.length > 0 ? [config, ...others].map(pacemakerSettingsToCompare) : [] };
}

/** A configuration's settings, normalized so that CIB, crmsh and pcs input compare equal. */
export function pacemakerSettingsToCompare({
  at,
  properties,
  resources,
  locations,
  constraints,
  levels,
}: PacemakerConfig): Copy {
  const facts: Setting[] = [
    ...properties.filter(({ name }) => !STATUS_PROPERTY.test(name)),
    ...resources.flatMap((resource) => [
      {
        name: `the resource ${resource.id}`,
        value: resource.form === 'primitive' ? printAgent(resource.agent) : resource.memberIds.join(' '),
        at: resource.at,
      },
      ...(resource.form === 'primitive'
        ? resource.parameters.map((one) => ({ ...one, name: `${one.name} of ${resource.id}` }))
        : []),
    ]),
    ...locations.flatMap((location) => {
      const { resourceId, score, at: line } = location;
      const { match, names } = matchOf(location);
      return match === 'nodes'
        ? names.map((name) => ({ name: `the score ${score} of ${resourceId} on ${name}`, value: 'set', at: line }))
        : [];
    }),
    ...pairsOf(constraints).map(({ type, first, second, score, at: line }) => {
      const sides = [first, second].map(({ id, qualifier }) =>
        isPromotedRole(qualifier) || qualifier === 'promote' ? `${id} (promoted)` : id,
      );
      const name = `the ${type} of ${(type === 'order' ? sides : sides.sort((a, b) => (a < b ? -1 : 1))).join(' and ')}`;
      return { name, value: type === 'order' ? (score > 0 ? 'mandatory' : 'optional') : String(score), at: line };
    }),
    ...levels.map(({ target, deviceIds, at: line }) => ({
      name: `the fencing level with ${deviceIds.join(',')} for ${target}`,
      value: 'set',
      at: line,
    })),
  ];
  return { at, facts };
}
