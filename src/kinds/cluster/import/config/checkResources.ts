import { joinNames } from '#core/rules/formatNames.ts';
import { parameterOf } from '#formats/pacemaker/agents.ts';
import { knownAgent } from '#formats/pacemaker/knownAgents.ts';
import { isTrue } from '#formats/pacemaker/pacemakerConfig.ts';
import { formatSourceLocation, quoted, settingOf, type Located } from '#formats/config/source.ts';
import { lastOptionValue } from '#formats/pacemaker/cib.ts';
import type { ClusterScope } from './clusterScope.ts';

const QUALIFIER = {
  order: /^(?:start|stop|promote|demote)$/,
  colocation: /^(?:started|stopped|master|slave|promoted|unpromoted)$/i,
};

/** Records a mistake for each id or constraint that would make Pacemaker reject the configuration. */
export function checkReferences({ draft, cluster, config, graph, isExcerpt }: ClusterScope): void {
  const invalid = ({ at }: Located, message: string): void =>
    draft.mistake(cluster, 'cluster/configuration-invalid', at, message);
  const others = new Set(
    config.others.flatMap(({ id, xml = [] }) => [
      id,
      ...xml.map(({ attributes }) => lastOptionValue(attributes, 'id')),
    ]),
  );
  const requireResource = (id: string, owner: Located): void => {
    if (!isExcerpt && !graph.resource(id) && !others.has(id))
      invalid(owner, `The configuration refers to the resource ${quoted(id)}, which is not defined.`);
  };
  for (const resource of config.resources) {
    const last = graph.resource(resource.id);
    if (last && last !== resource)
      invalid(resource, `The id ${quoted(resource.id)} is used again in ${formatSourceLocation(last.at)}.`);
    if (resource.form !== 'primitive') for (const id of resource.memberIds) requireResource(id, resource);
  }
  for (const location of config.locations) requireResource(location.resourceId, location);
  for (const constraint of config.constraints) {
    for (const { id, qualifier } of constraint.sets.flatMap(({ members }) => members)) {
      requireResource(id, constraint);
      if (qualifier !== undefined && !QUALIFIER[constraint.type].test(qualifier)) {
        invalid(
          constraint,
          `${quoted(qualifier)} is not a valid ${constraint.type === 'order' ? 'action' : 'role'} in a constraint.`,
        );
      }
    }
  }
}

/** Records the parameters that an agent requires and its resource lacks. */
export function checkParameters({ draft, cluster, config }: ClusterScope): void {
  // These statements can set parameters that the resource does not show, such as those that depend on a rule.
  const open = new Set(config.others.map(({ ownerId }) => ownerId));
  for (const resource of config.resources) {
    if (resource.form !== 'primitive' || open.has(resource.id)) continue;
    const missing = knownAgent(resource.agent)?.required.filter((name) => !parameterOf(resource, name)) ?? [];
    if (missing.length === 0) continue;
    const what = `parameter${missing.length > 1 ? 's' : ''} ${joinNames(missing)}`;
    draft.mistake(
      cluster,
      'cluster/agent-parameter-missing',
      resource.at,
      `${resource.id} lacks the required ${what}.`,
    );
  }
}

/** Records the resources that Pacemaker is configured not to run or not to move. */
export function checkManaged({ draft, cluster, config }: ClusterScope): void {
  const record = ({ at }: Located, message: string): void =>
    draft.mistake(cluster, 'cluster/resource-not-managed', at, message);
  const stopsAll = settingOf(config.properties, 'stop-all-resources');
  if (stopsAll && isTrue(stopsAll)) record(stopsAll, `${cluster.name} sets stop-all-resources, so nothing runs.`);
  const maintenance = settingOf(config.properties, 'maintenance-mode');
  if (maintenance && isTrue(maintenance))
    record(maintenance, `${cluster.name} is in maintenance mode, so nothing fails over.`);
  for (const { id, meta } of config.resources) {
    const [role, managed, own] = ['target-role', 'is-managed', 'maintenance'].map((name) => settingOf(meta, name));
    if (role?.value.toLowerCase() === 'stopped') record(role, `${id} is stopped by its target-role.`);
    const unmanaged = managed && !isTrue(managed) ? managed : isTrue(own) ? own : undefined;
    if (unmanaged) record(unmanaged, `${id} is not managed, so it does not fail over.`);
  }
}
