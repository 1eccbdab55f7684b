import { collectConfigs } from '#bundle/files/collectConfigs.ts';
import { textOf } from '#bundle/files/configFragment.ts';
import { placeOfFile } from '#bundle/plan/installFiles.ts';
import { joinDeployments, type RunbookStep } from '#bundle/runbook/deployment.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { hostNames } from '#engine/designFiles.ts';
import { engine } from '#engine/engine.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { generators } from '#kinds/generators.ts';
import type { AlignedDesigns } from './alignDesigns.ts';
import { createStandIns } from './unknownValues.ts';

/** @throws ConfigProblem if a name or address cannot be written to a file. */
export function changeContext(
  current: Design,
  aligned: AlignedDesigns,
  replacedIds: readonly ElementId[],
): ChangeContext {
  const withStandIns = createStandIns([aligned.before, aligned.after].map((design) => engine.analyze(design).index));
  const before = withoutHosts(generateSide(withStandIns(aligned.before)), replacedIds);
  const after = generateSide(withStandIns(aligned.after));
  const [old, now] = [before.deployment.hostIds, after.deployment.hostIds];
  return {
    before,
    after,
    // Any other stand-in would count as an edit of the imported configuration.
    current: engine.analyze(withStandIns(current, /^(?:server|cluster|fence-device)$/)).view,
    changes: aligned.changes,
    blankIds: new Set([...now.filter((id) => !before.index.get(id)), ...replacedIds]),
    leavingIds: new Set(old.filter((id) => !now.includes(id))),
    manualIds: new Set(),
    stoppedIds: new Set(),
    newSteps: newSteps(before, after),
  };
}

/** A side on which nothing has been set up on some of the hosts. */
function withoutHosts(side: ChangeSide, hostIds: readonly ElementId[]): ChangeSide {
  const { files, deployment, hostNames } = side;
  const blank = hostIds.flatMap((id) => hostNames.get(id) ?? []);
  if (blank.length === 0) return side;
  const onOthers = <T extends { readonly hostIds: readonly ElementId[] }>(one: T): T => ({
    ...one,
    hostIds: one.hostIds.filter((id) => !hostIds.includes(id)),
  });
  return {
    ...side,
    files: new Map([...files].filter(([path]) => !blank.includes(placeOfFile(path)?.host ?? ''))),
    deployment: {
      ...deployment,
      packages: deployment.packages.map(onOthers),
      ports: deployment.ports.filter(({ hostId }) => !hostIds.includes(hostId)),
      steps: deployment.steps.map(onOthers),
    },
  };
}

/** @throws ConfigProblem if a name or address cannot be written to a file. */
export function generateSide(design: Design): ChangeSide {
  const { view } = engine.analyze(design);
  const { index, paths, simulation, managed, managers, offerOf, afterLossOf } = view;
  const names = hostNames(index);
  const files = collectConfigs(
    generators.flatMap((kind) => kind.configs(view)),
    names,
  );
  return {
    index,
    paths,
    simulation,
    managed,
    managers,
    offerOf,
    afterLossOf,
    hostNames: names,
    files: new Map(files.map((file) => [file.path, file])),
    deployment: joinDeployments(generators.map((kind) => kind.deploy(view))),
  };
}

/** The runbook steps that only the second side has, on the hosts on which they are new. */
export function newSteps(before: ChangeSide, after: ChangeSide): readonly RunbookStep[] {
  const keyOf = ({ title, run, installs }: RunbookStep, hostId: string): string =>
    JSON.stringify([title, run, installs, hostId]);
  const known = new Set(before.deployment.steps.flatMap((step) => step.hostIds.map((id) => keyOf(step, id))));
  return after.deployment.steps
    .map((step) => ({ ...step, hostIds: step.hostIds.filter((id) => !known.has(keyOf(step, id))) }))
    .filter(({ hostIds }) => hostIds.length > 0);
}

/** The paths of the generated files that differ. */
export function changedPaths(before: ChangeSide, after: ChangeSide): readonly string[] {
  const textIn = ({ files }: ChangeSide, path: string): string => textOf(files.get(path)?.lines ?? []);
  const paths = new Set([...after.files.keys(), ...before.files.keys()]);
  return [...paths].filter((path) => textIn(before, path) !== textIn(after, path));
}
