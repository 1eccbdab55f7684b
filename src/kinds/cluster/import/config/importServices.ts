import { memoize } from '#core/lazy.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { Option } from '#core/model/optionList.ts';
import type { TargetOs } from '#core/model/design.ts';
import { isTrue, type PacemakerConfig, type Primitive } from '#formats/pacemaker/pacemakerConfig.ts';
import { REMOVED } from '#secrets/removeSecrets.ts';
import { quoted, settingOf, type Setting } from '#formats/config/source.ts';
import { isBelow, presetOf, Service, workloadOf, type Mount } from '#kinds/common/index.ts';
import { kindOf, parameterOf, pathsOf } from '#formats/pacemaker/agents.ts';
import { printAgent } from '#formats/pacemaker/cib.ts';
import { softwareOf } from '../../model/softwareOf.ts';
import type { ClusterScope } from './clusterScope.ts';
import type { Placement } from './placeFamily.ts';

/** Where a service runs and what it may store its data on. */
export interface ServicePlace {
  readonly placement: Placement;
  readonly mounts: readonly Mount[];
  readonly isCloned: boolean;
  /** The service preset, if the related resources determine it. */
  readonly role?: Service['role'];
}

/** The meta attributes of a resource and its group, except those that describe the current state. */
export function metaOf({ graph }: ClusterScope, { id, meta }: Primitive): readonly Setting[] {
  const parent = graph.parentOf(id);
  return [...(parent?.form === 'group' ? parent.meta.slice(0, 100) : []), ...meta].filter(
    ({ name, value }) => !/^(?:target[-_]role started|is[-_]managed true)$/i.test(`${name} ${value}`),
  );
}

/** Imports a resource as a service: with a preset if its software and its storage are recognized, otherwise as a custom one. */
export function importService(
  scope: ClusterScope,
  primitive: Primitive,
  { placement, mounts, isCloned, role: given }: ServicePlace,
): Service {
  const { draft, targetOs } = scope;
  const { id, at, agent, parameters } = primitive;
  const isOcf = agent.standard === 'ocf';
  const preset = given ?? (agent.type === 'VirtualDomain' ? 'guest' : presetFor(scope, primitive));
  // A preset that stores data needs a data directory, which cannot be inferred without a mount.
  const role = preset && (mounts.length > 0 || presetOf({ role: preset }).data === 'optional') ? preset : 'custom';
  const [serverId = '', ...standbyIds] = placement.servers.map((server) => server.id);
  const service = draft.add(Service, { name: id, at }, { serverId, standbyIds, role, dataPath: '' });
  if (role === 'custom') draft.markUnknown(service, 'ports');
  if (isCloned) draft.set(service, 'runsOn', 'all', at);
  else if (!placement.preference && standbyIds.length > 0) draft.markUnknown(service, 'serverId');
  const [, instance] =
    role === 'guest'
      ? (/([\w.-]+)\.xml$/.exec(parameterOf(primitive, 'config')?.slice(-200) ?? '') ?? [])
      : agent.type.replace(/\.service$/, '').split('@');
  if (instance !== undefined && presetOf(service).instance?.isValid(instance))
    draft.set(service, 'instanceName', instance, at);
  const defaults = workloadOf(service, targetOs);
  const unit = agent.type.replace(/\.service$/, '');
  if (isOcf && printAgent(agent) !== defaults.agent) draft.set(service, 'agent', printAgent(agent), at);
  if (!isOcf && unit !== defaults.daemon) draft.set(service, 'unit', unit, at);
  if (role !== 'custom' && (service.agent ?? service.unit) !== undefined) draft.pin(service, 'role');
  if (!isOcf && agent.standard !== 'systemd')
    draft.report(at, `${quoted(printAgent(agent))} was imported as a systemd unit.`);
  draft.setOptions(
    service,
    'parameters',
    parameters
      .filter(({ name, value }) => service.agent !== undefined || defaults.parameters[name] !== value)
      .map((one) => ({ ...one, value: one.value.replaceAll(REMOVED, 'CHANGE_ME') })),
  );
  if (parameters.some(({ value }) => value.includes(REMOVED))) draft.markUnknown(service, 'parameters');
  const meta = metaOf(scope, primitive);
  const migration = role === 'guest' ? settingOf(meta, 'allow-migrate') : undefined;
  if (migration) draft.set(service, 'liveMigration', isTrue(migration), migration.at);
  draft.setOptions(
    service,
    'metaOptions',
    meta.filter((one) => one !== migration),
  );
  const parameter = statedDataPath(parameters, mounts);
  if (parameter) draft.pin(service, 'dataPath');
  const stated = parameter ?? boundDataPath(scope, service, mounts);
  if (stated) draft.set(service, 'dataPath', stated.value.replace(/(?<=.)\/$/, ''), stated.at);
  else if (role !== 'iscsi') draft.assume(service, 'dataPath', likelyDataPath(service, primitive, mounts, targetOs));
  return service;
}

const presetUses = new WeakMap<PacemakerConfig, ReadonlyMap<Service['role'] | undefined, readonly Primitive[]>>();

/** The service preset for a primitive. A preset stands for the single packaged instance of its software, so several instances get none. */
function presetFor({ config }: ClusterScope, primitive: Primitive): Service['role'] | undefined {
  const uses =
    presetUses.get(config) ??
    groupBy(
      config.resources.filter((one) => one.form === 'primitive'),
      softwareOf,
    );
  presetUses.set(config, uses);
  const role = softwareOf(primitive);
  return uses.get(role)?.length === 1 ? role : undefined;
}

function statedDataPath<T extends Option>(parameters: readonly T[], mounts: readonly Mount[]): T | undefined {
  return parameters.find(
    ({ name, value }) =>
      /^(?:datadir|pgdata|data_?dir(?:ectory)?)$/.test(name) && mounts.some(({ path }) => isBelow(value, path)),
  );
}

const filesystemsByDirectory = memoize(({ resources }: PacemakerConfig) =>
  groupBy(
    resources.flatMap((one) => (one.form === 'primitive' && kindOf(one) === 'filesystem' ? one : [])),
    (one) => parameterOf(one, 'directory'),
  ),
);

/** The directory whose subdirectories are bind-mounted over the same paths of the software, as a bundle does it. */
function boundDataPath(
  { config, targetOs }: ClusterScope,
  service: Service,
  mounts: readonly Mount[],
): Setting | undefined {
  const { directories } = workloadOf(service, targetOs);
  const sources = directories
    .flatMap((directory) => filesystemsByDirectory(config).get(directory) ?? [])
    .flatMap((one): Setting[] => {
      const [device, directory = ''] = [settingOf(one.parameters, 'device'), parameterOf(one, 'directory')];
      if (!device?.value.endsWith(directory)) return [];
      const value = device.value.slice(0, -directory.length);
      return mounts.some(({ path }) => isBelow(value, path)) ? [{ ...device, value }] : [];
    });
  return new Set(sources.map(({ value }) => value)).size === 1 ? sources[0] : undefined;
}

/** The path of the mount that covers a directory of the software or a path in its parameters, or else of the first mount. */
function likelyDataPath(service: Service, primitive: Primitive, mounts: readonly Mount[], targetOs: TargetOs): string {
  const { directories } = workloadOf(service, targetOs);
  const over = mounts.find(({ path }) =>
    directories.some((directory) => isBelow(directory, path) || isBelow(path, directory)),
  );
  const paths = pathsOf(primitive);
  const named = mounts.findLast(({ path }) => paths.some((one) => isBelow(one, path)));
  return (over ?? named ?? mounts[0])?.path ?? '';
}
