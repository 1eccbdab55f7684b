import { collectConfigs } from '#bundle/files/collectConfigs.ts';
import type { ConfigFile } from '#bundle/files/configFragment.ts';
import { ConfigProblem } from '#bundle/files/configProblem.ts';
import { printRunbook } from '#bundle/printRunbook.ts';
import { joinDeployments } from '#bundle/runbook/deployment.ts';
import type { OnDrill } from '#bundle/runbook/runbookContext.ts';
import { stepFiles } from '#bundle/runbook/stepFiles.ts';
import { shownTitle } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { slugOf } from '#core/model/slug.ts';
import type { KindGenerator } from '#kinds/contract/kindGenerator.ts';
import { describeRefusal, secretsOfDesign } from '#secrets/designSecrets.ts';
import type { Analysis, GroupAnalysis } from './analysis.ts';

/** The largest share of a group that is worth analyzing by itself. */
const MAX_REACH = 0.5;

/**
 * The configuration files of all kinds for a design without failures, plus the runbook and playbook that deploy them, sorted by
 * path.
 * @throws ConfigProblem if a name or address cannot be written to a file.
 */
export function designFiles(
  printing: readonly KindGenerator[],
  healthy: Analysis,
  onDrill?: OnDrill,
): readonly ConfigFile[] {
  const { design, view, index, groups } = healthy;
  requireEnterableSecrets(index);
  for (const kind of printing) kind.requireComplete?.(view);
  const hosts = hostNames(index);
  const files = collectConfigs(
    printing.flatMap((kind) => kind.configs(view)),
    hosts,
  );
  const deployment = joinDeployments(printing.map((kind) => kind.deploy(view)));
  const title = shownTitle(design);
  const runbook = printRunbook({
    title,
    slug: slugOf(title),
    deployment,
    hosts,
    files,
    index,
    groups,
    affectedBy: (elementId) => affectedBy(elementId, printing, healthy),
    onDrill,
  });
  return [...files, ...stepFiles(deployment, hosts), ...collectConfigs(runbook, hosts)].sort((a, b) =>
    a.path < b.path ? -1 : 1,
  );
}

function affectedBy(
  elementId: ElementId,
  printing: readonly KindGenerator[],
  healthy: Analysis,
): readonly GroupAnalysis[] {
  const own = healthy.groupOf(elementId);
  if (own === healthy.groups[0]) return healthy.groups.filter(({ index }) => index.get(elementId));
  const [reach] = printing.map((kind) => kind.reachOfLoss?.(elementId, own)).filter((one) => one !== undefined);
  if (!reach || reach.length > own.index.elements.length * MAX_REACH) return [own];
  const elements = Object.fromEntries(reach.map((element) => [element.id, element]));
  return [healthy.startOf({ ...own.design, elements }).groupOf(elementId)];
}

/** @throws ConfigProblem if the hosts need a secret in a place where they cannot fill it in. A waiver does not change that. */
export function requireEnterableSecrets({ design, catalog }: DesignIndex): void {
  const refused = secretsOfDesign(design, catalog).places.find(({ fate }) => fate === 'refused');
  if (refused) throw new ConfigProblem(`${describeRefusal(refused)} Remove it.`, refused.elementId, refused.field);
}

/** The hostname of each element that has one. The bundle uses them as folder names. */
export function hostNames(index: DesignIndex): ReadonlyMap<ElementId, string> {
  return new Map(
    index.elements.flatMap((element) =>
      'hostName' in element && typeof element.hostName === 'string' ? [[element.id, element.hostName]] : [],
    ),
  );
}
