import { ConfigProblem } from '#bundle/files/configProblem.ts';
import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { facts, factsOn, type HostFact } from '#bundle/runbook/hostFact.ts';
import { byStepOrder } from '#bundle/runbook/order.ts';
import { formatFieldValue } from '#core/edits/formatFieldValue.ts';
import { TARGET_OS } from '#core/model/design.ts';
import { referencesOf } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { metadataOf } from '#core/model/field.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { shellCommand } from '#formats/shell.ts';
import { Box, Service, Tier, workloadOf } from '#kinds/common/index.ts';
import type { ChangeContext, ChangePart, ChangeSide, ElementChange, Procedure } from '#kinds/contract/kindPlanner.ts';
import { applyChanges, isImportedPart } from './applyChanges.ts';
import { changedPaths, generateSide, newSteps } from './changeContext.ts';
import { knownHostNames } from './unknownValues.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';

/** Each change that is tested for an effect on the hosts generates all files again. */
const MAX_TESTED = 40;

const BEFORE = 'The plan does not cover this change. Before it, the hosts must be healthy and the data backed up.';

const IN_GENERAL =
  'Unless the software can apply the change while it runs, stop what depends on it first, and start that again afterward. If a device comes to name other storage, copy the data in between.';

const AFTER = 'Afterward, the change must be in effect on all these hosts, and each replica must be up to date.';

const UPGRADE =
  'The plan does not upgrade the hosts, and a rolling upgrade between two systems was never tested. Back up the data and plan for downtime: stop the services and the cluster on all hosts, upgrade each host as its distribution describes, and start the cluster again. A newer database or mail store may convert its data, so that a host with the older system can no longer take over.';

const NEW_RUNBOOK =
  'The new system may not fail over until it has the steps of its own runbook, such as the one that lets DLM fence. Generate the bundle of the target, run its runbook, and test the failover.';

const KEPT =
  'The plan never deletes storage or takes a host out of a cluster. Do it by hand when nothing uses it any longer, and when its data is no longer needed.';

/** The types whose changes are made outside the hosts' configuration, before anything builds on them. */
const HARDWARE = /^(?:server|address|network|subnet|disk)$/;

type Family = readonly [ElementChange, ...ElementChange[]];

/** The changes that no kind handles. Each family is an element with the parts that are added or removed with it. */
export interface Uncovered {
  readonly onHosts: readonly Family[];
  /** The changes on which no file or runbook step depends. */
  readonly outside: readonly ElementChange[];
}

export function findUncovered(context: ChangeContext, parts: readonly ChangePart[]): Uncovered {
  const isHandled = (change: ElementChange, field?: string): boolean =>
    parts.some((part) => part.handles(change, field));
  const typeOf = ({ before, after }: ElementChange): string => (after ?? before)?.type ?? '';
  const isDescriptive = (change: ElementChange): boolean =>
    context.after.index.catalog.get(typeOf(change))?.isDescriptive === true;
  // Of the descriptive elements, only a tier or a box can affect the hosts, through the sources of their firewall rules.
  const isSource = ({ before, after }: ElementChange): boolean =>
    [before, after].some((one) => isA(Tier, one) || (isA(Box, one) && one.address !== undefined));
  const relevant = context.changes.filter((change) => !isDescriptive(change) || isSource(change));
  const uncovered = relevant.flatMap((change) => {
    if (!change.before || !change.after) return isHandled(change) ? [] : change;
    const fields = change.fields.filter((field) => !isHandled(change, field));
    return fields.length > 0 ? { ...change, fields } : [];
  });
  const families = [...groupBy(uncovered, outermostOf(uncovered, context)).values()];
  // Edits of the same fields are first tested together, because often none of them has an effect.
  const alike = groupBy(families.slice(0, MAX_TESTED), ([one]) =>
    one.fields.length > 0 ? `${typeOf(one)} ${one.fields.join()}` : one.id,
  );
  const idle = new Set(
    [...alike.values()].flatMap((some) => (some.length > 1 && !affectsHosts(some.flat(), context) ? some : [])),
  );
  const onHosts = families.filter(
    (family, at) => at >= MAX_TESTED || (!idle.has(family) && affectsHosts(family, context)),
  );
  const others = families.filter((family) => !onHosts.includes(family)).flat();
  return { onHosts, outside: others.filter((change) => !isDescriptive(change) && change.fields.join() !== 'callsIds') };
}

/**
 * Manual steps for the changes that no kind handles, so that none is left out. Additions and edits are one step, because they can
 * share files. It comes before their first use, and each removal comes at the end.
 */
export function uncoveredSteps(
  { onHosts, outside }: Uncovered,
  runbookSteps: readonly RunbookStep[],
  parts: readonly ChangePart[],
  context: ChangeContext,
): readonly ChangeStep[] {
  const proceduresOf = (change: ElementChange): readonly Procedure[] =>
    parts.flatMap((part) => part.procedureFor?.(change) ?? []);
  const step = (title: string, changes: readonly ElementChange[], advice: readonly string[]): ChangeStep =>
    manualStep('last', {
      title,
      explanation: [...changes.flatMap((change) => describeChange(change, context)), ...new Set(advice)].join(' '),
      hostIds: [...new Set(changes.flatMap((change) => hostsOf(change, context)))],
      elementIds: changes.map(({ id }) => id),
    });
  const formerOf = (changes: readonly ElementChange[]): readonly HostFact[] =>
    changes.flatMap(({ id, before }) => (before ? facts.former(id) : []));
  const families = onHosts.filter(([{ after }]) => after);
  const changes = families.flat();
  const checks = changes.flatMap(proceduresOf).flatMap(({ check }) => check ?? []);
  const checkedIds = [...new Set(checks.flatMap(({ hostIds }) => hostIds))];
  const advice = [
    BEFORE,
    ...changes.flatMap(proceduresOf).map(({ text }) => text),
    ...(changes.some((one) => one.before && proceduresOf(one).length === 0) ? [IN_GENERAL] : []),
    ...runbookHint(runbookSteps, context),
    AFTER,
  ];
  const common = step(titleOf(families, context), changes, advice);
  const main: ChangeStep = {
    ...common,
    phase: 'preflight',
    outcome: 'unknown',
    hostIds: [...new Set([...common.hostIds, ...checkedIds])],
    ...(checks.length > 0 && {
      checkedIds,
      check: [...new Set(checks.map((one) => onItsHosts(one, context)))].join(' && '),
    }),
    needs: [
      ...factsOn(context.after.deployment.hostIds, facts.packages, facts.ports),
      // A node keeps its storage until it has left its cluster.
      ...factsOn(context.before.deployment.hostIds, facts.idle),
      ...families.flatMap((family) => needsOf(family, context)),
    ],
    provides: [facts.byHand, ...changes.map(({ id }) => facts.element(id))],
    removes: formerOf(changes),
  };
  const described =
    'The configuration of the hosts does not depend on this. If it only describes what exists, there is nothing to do.';
  return [
    ...upgradeSteps(context),
    ...(changes.length > 0 ? [main] : []),
    ...onHosts.flatMap((family) =>
      family[0].after ? [] : { ...step(titleOf([family], context), family, [KEPT]), removes: formerOf(family) },
    ),
    ...(outside.length > 0 ? [step('Make the changes to hardware and other systems', outside, [described])] : []),
  ];
}

function onItsHosts({ test, hostIds }: NonNullable<Procedure['check']>, { after }: ChangeContext): string {
  const names = knownHostNames([after]);
  return `{ ! ${shellCommand('on', ...hostIds.flatMap((id) => names.get(id) ?? []))} || { ${test}; }; }`;
}

/** The steps that would erase an existing element are not named. */
function runbookHint(steps: readonly RunbookStep[], { before }: ChangeContext): readonly string[] {
  const safe = steps.filter(({ destroys, elementIds }) => !destroys || !before.index.get(elementIds[0]));
  const titles = [...new Set(safe.toSorted(byStepOrder).map(({ title }) => `“${title}”`))].join(', ');
  return titles === '' ? [] : [`On new hosts, the runbook of the target would do this: ${titles}.`];
}

/** The prepared hosts, and the new elements that a family refers to, with the memberships of its servers. */
function needsOf(family: Family, { before, after }: ChangeContext): readonly HostFact[] {
  if (HARDWARE.test(family[0].after?.type ?? '')) return [];
  const { catalog } = after.index;
  const used = family.flatMap((one) => (one.after ? referencesOf(one.after, catalog) : [])).map((one) => one.targetId);
  const memberships = used
    .flatMap((id) => after.index.referrers(id))
    .flatMap(({ element }) => (catalog.get(element.type)?.namedAfter === undefined ? [] : element.id));
  return [
    ...factsOn(after.deployment.hostIds, facts.names),
    ...[...used, ...memberships].filter((id) => !before.index.get(id)).map(facts.prepared),
  ];
}

/** Groups an added or removed element with its parent, if that is added or removed too. */
function outermostOf(
  changes: readonly ElementChange[],
  { before, after }: ChangeContext,
): (one: ElementChange) => ElementId {
  const whole = new Map(changes.filter((one) => !one.before || !one.after).map((one) => [one.id, one]));
  const outermost = (change: ElementChange): ElementId => {
    const element = change.after ?? change.before;
    const parent = element && whole.get((change.after ? after : before).index.parentOf(element)?.id ?? '');
    return parent && whole.has(change.id) && !parent.after === !change.after ? outermost(parent) : change.id;
  };
  return outermost;
}

function affectsHosts(changes: readonly ElementChange[], { before, after }: ChangeContext): boolean {
  if (changes.some(({ fields }) => fields.some(isImportedPart))) return true;
  try {
    const withStandIns = changes.map((change) => {
      const element = after.index.get(change.id);
      if (!change.before || !isA(Service, element) || !element.callsIds) return { ...change, after: element };
      // A new dependency would bring the new service along, which has steps of its own.
      return { ...change, after: { ...element, callsIds: element.callsIds.filter((id) => before.index.get(id)) } };
    });
    const changed = generateSide(applyChanges(before.index.design, withStandIns, after.index.design));
    return [changedPaths(before, changed), newSteps(before, changed), newSteps(changed, before)].flat().length > 0;
  } catch (error) {
    if (error instanceof ConfigProblem) return true;
    throw error;
  }
}

function nameOf({ before, after }: ElementChange, { after: { index } }: ChangeContext): string {
  const element = before ?? after;
  return `${index.catalog.get(element?.type ?? '')?.label} “${element?.name}”`;
}

function titleOf(families: readonly Family[], context: ChangeContext): string {
  const verb = families.every(([one]) => !one.before)
    ? 'Add'
    : families.some(([one]) => one.after)
      ? 'Change'
      : 'Remove';
  const names = families.map(([one]) => nameOf(one, context));
  return `${verb} by hand: ${joinFirstNames(names)}`;
}

function describeChange(change: ElementChange, context: ChangeContext): readonly string[] {
  const { before, after, fields } = change;
  const name = nameOf(change, context);
  if (!before || !after) return [`${name} is ${after ? 'added' : 'removed'}.`];
  return fields.flatMap((field) => {
    if (field === 'statements') return `The imported configuration of ${name} changes.`;
    const mistakes = (before.imported?.mistakes ?? []).filter(({ ruleId }) => ruleId === field);
    if (mistakes.length > 0) return mistakes.map(({ file, line, message }) => `Correct ${file}:${line}: ${message}`);
    const schema = context.after.index.catalog.get(after.type)?.fields[field];
    const valueIn = (element: ElementBase, { index }: ChangeSide): string =>
      formatFieldValue(fieldValue(element, field), schema, index) ?? 'not set';
    const [from, to] = [valueIn(before, context.before), valueIn(after, context.after)];
    const label = (schema && metadataOf(schema)?.label) ?? field;
    return `${name}: “${label}” changes${from === to ? '' : ` from ${from} to ${to}`}.`;
  });
}

function hostsOf({ before, after }: ElementChange, context: ChangeContext): readonly ElementId[] {
  const { index, hostNames } = after ? context.after : context.before;
  for (let element = after ?? before; element; element = index.parentOf(element))
    if (hostNames.has(element.id)) return [element.id];
  return [];
}

/** A sentence for each service whose unit has another name on the new system. */
function renamedUnits({ index }: ChangeContext['before'], after: ChangeContext['after']): string {
  return index
    .all(Service)
    .map((service) => {
      const [from, to] = [index, after.index].map(({ design }) => workloadOf(service, design.targetOs).daemon);
      return from === to
        ? ''
        : ` ${service.name} cannot start on an upgraded host until its unit is changed from ${from} to ${to}.`;
    })
    .join('');
}

function upgradeSteps({ before, after }: ChangeContext): readonly ChangeStep[] {
  const [from, to] = [before, after].map(({ index }) => TARGET_OS[index.design.targetOs]);
  if (from === to) return [];
  const explanation = `The target OS changes from ${from} to ${to}. ${UPGRADE}${renamedUnits(before, after)} ${NEW_RUNBOOK}`;
  return [
    manualStep('first', { title: 'Upgrade the hosts', explanation, hostIds: after.deployment.hostIds, elementIds: [] }),
  ];
}
