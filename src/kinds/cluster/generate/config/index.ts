import { linesOf, type ConfigFragment, type ConfigLine } from '#bundle/files/configFragment.ts';
import { xmlLines } from '#bundle/files/xmlLines.ts';
import type { TargetOs } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { optionsByName, type Option } from '#core/model/optionList.ts';
import { printCib } from '#formats/pacemaker/printCib.ts';
import { TARGET_SYSTEMS } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { importedCibOf } from '../../model/importedCib.ts';
import { isSimulatedOption } from '../../model/metaAttributes.ts';
import { isReactor } from '../../model/managers.ts';
import { startLists, type StartList } from '../../model/startLists.ts';
import type { OwnedConstraint } from '../../model/unitConstraints.ts';
import { clusterCib, requireWholeCib } from './clusterCib.ts';
import { clusterPlans } from './clusterPlans.ts';
import { constraintsOf } from './constraints.ts';
import { corosyncConf } from './corosyncConf.ts';
import { crmCommands } from './crmCommands.ts';
import { dlmFiles } from './dlmFiles.ts';
import { mkfsScript } from './mkfsScript.ts';
import { o2cbFiles } from './o2cbFiles.ts';
import { pcsScript } from './pcsScript.ts';
import type { ClusterPlan } from './planCluster.ts';
import { plannedFilesystems } from './plannedFilesystems.ts';
import { promoterPath, promoterToml, unitOf } from './promoterToml.ts';
import { recoveryUnits } from './recoveryUnits.ts';
import { sbdFiles } from './sbdFiles.ts';

/**
 * The files of a drbd-reactor cluster: a promoter per resource on each server that can promote it, and drop-ins for the units that it starts.
 * Quorum-only servers get no files.
 */
function reactorFiles(plan: ClusterPlan): readonly ConfigFragment[] {
  const lists = startLists(plan.units);
  return [
    ...lists.flatMap((list) => {
      const lines = promoterToml(list, plan.cluster, plan.hostOf);
      const path = promoterPath(list.data);
      return list.serverIds.map((hostId) => ({ hostId, path, lines, exclusive: true }));
    }),
    ...plan.members.flatMap(({ member }) => dropIns(member.serverId, lists)),
  ];
}

/**
 * systemd propagates a unit's failure to the start list only when it restarts that unit (promoter.md, Service Failure).
 * `on-failure` works for all unit types; `always` is invalid for oneshot units (systemd.service(5)).
 */
const RESTART = `# Required for drbd-reactor to detect that the unit has failed.
[Service]
Restart=on-failure`;

function dropIns(hostId: string, lists: readonly StartList[]): readonly ConfigFragment[] {
  const here = lists.filter(({ serverIds }) => serverIds.includes(hostId));
  const owners = new Map<string, string[]>();
  for (const resource of here.flatMap(({ units }) => units).flatMap(({ resources }) => resources)) {
    const unit = unitOf(resource);
    if (unit !== undefined) owners.set(unit, [...(owners.get(unit) ?? []), ...resource.elementIds]);
  }
  return [...owners].map(([unit, elementIds]) => ({
    hostId,
    path: `etc/systemd/system/${unit}.d/drbd-reactor.conf`,
    lines: linesOf(RESTART, ...elementIds),
    exclusive: true,
  }));
}

/** The files of the cluster manager, and the script that creates the cluster's filesystems. */
export function configs(context: ViewContext): readonly ConfigFragment[] {
  return clusterPlans(context).flatMap(({ plan, folder }) => {
    const mkfs = mkfsScript(plannedFilesystems(plan, context));
    return [
      ...(isReactor(plan.cluster) ? reactorFiles(plan) : pacemakerFiles(plan, folder, context)),
      ...o2cbFiles(plan, context.index),
      ...(mkfs.length > 0 ? [{ ...file(`${folder}/mkfs.sh`, mkfs), executable: true }] : []),
    ];
  });
}

/** @throws ConfigProblem if a CIB would lose imported configuration. */
export function requireComplete(context: ViewContext): void {
  if (!context.index.elements.some(({ imported }) => imported)) return;
  for (const { plan } of clusterPlans(context))
    if (!isReactor(plan.cluster))
      requireWholeCib(plan, constraintsOf(plan, context.index, context.simulation), context);
}

/** corosync.conf for each node, and the cluster configuration as CIB, pcs commands and crmsh commands. */
function pacemakerFiles(plan: ClusterPlan, folder: string, context: ViewContext): readonly ConfigFragment[] {
  const constraints = constraintsOf(plan, context.index, context.simulation);
  const corosync = corosyncConf(plan, context.index);
  const { targetOs } = context.index.design;
  const notes = extraOptionNotes(plan, 'shell');
  const isImported = importedCibOf(plan.cluster) !== undefined;
  return [
    ...plan.members.map(({ member }) => ({
      hostId: member.serverId,
      ...file('etc/corosync/corosync.conf', corosync),
      removable: true,
    })),
    ...dlmFiles(plan),
    ...recoveryUnits(plan, context.paths),
    ...sbdFiles(plan, folder, targetOs),
    file(`${folder}/cib.xml`, [...extraOptionNotes(plan, 'xml'), ...cibXml(plan, constraints, targetOs)]),
    {
      ...file(
        `${folder}/pcs-setup.sh`,
        isImported
          ? linesOf(PUSH_CIB, plan.cluster.id)
          : pcsScript(plan, constraints, targetOs).toSpliced(1, 0, ...notes),
      ),
      executable: true,
    },
    file(
      `${folder}/crm-commands.txt`,
      isImported ? linesOf(LOAD_CIB, plan.cluster.id) : [...notes, ...crmCommands(plan, constraints)],
    ),
  ];
}

const PUSH_CIB = `#!/bin/sh
# This cluster was imported. Only cib.xml holds all of its configuration, so this script loads that file.
set -eu
cib=$(dirname "$0")/cib.xml
if grep -q "CHANGE"_ME "$cib"; then
  echo "Replace the password placeholders in $cib first, or use the runbook." >&2
  exit 1
fi
pcs cluster cib-push "$cib" --config`;

const LOAD_CIB = `# This cluster was imported. Only cib.xml holds all of its configuration.
# First replace its password placeholders, or fencing will fail. Then load it with:
#   crm configure load xml replace cib.xml`;

function file(path: string, lines: readonly ConfigLine[]): ConfigFragment {
  return { path, lines, exclusive: true };
}

/**
 * The CIB, for the schema and feature set of the oldest Pacemaker of the target system. Newer versions
 * upgrade it (Pacemaker Explained, validate-with).
 */
function cibXml(plan: ClusterPlan, constraints: readonly OwnedConstraint[], targetOs: TargetOs): readonly ConfigLine[] {
  const { schema, featureSet } = TARGET_SYSTEMS[targetOs].cib;
  const attributes = {
    crm_feature_set: featureSet,
    'validate-with': schema,
    epoch: '1',
    num_updates: '0',
    admin_epoch: '0',
  };
  const children = [printCib(clusterCib(plan, constraints)), { tag: 'status', attributes: {} }];
  return xmlLines({ tag: 'cib', attributes, children, elementIds: [plan.cluster.id] });
}

/** Comments that list the extra cluster properties and fence agent parameters. */
function extraOptionNotes({ cluster, fences }: ClusterPlan, syntax: 'xml' | 'shell'): readonly ConfigLine[] {
  const note = (what: string, options: readonly Option[] | undefined, id: ElementId): readonly ConfigLine[] => {
    const names = Object.keys(optionsByName(options)).filter((name) => !isSimulatedOption(name));
    if (names.length === 0) return [];
    const text = `${what}, not simulated: ${names.join(', ')}`;
    // An XML comment cannot contain two hyphens in a row.
    return [{ text: syntax === 'xml' ? `<!-- ${text.replaceAll(/-+/g, '-')} -->` : `# ${text}`, elementIds: [id] }];
  };
  return [
    ...note('Extra cluster properties', cluster.extraProperties, cluster.id),
    ...fences.flatMap(({ id, device }) => note(`Extra parameters of ${id}`, device.parameters, device.id)),
  ];
}
