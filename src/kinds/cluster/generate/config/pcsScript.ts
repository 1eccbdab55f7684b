import type { ConfigLine } from '#bundle/files/configFragment.ts';
import type { TargetOs } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { optionsByName } from '#core/model/optionList.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { QUOTED_ON_PURPOSE, quoteShell } from '#formats/shell.ts';
import { TARGET_SYSTEMS, type PcsSyntax } from '#kinds/common/index.ts';
import type { Unit } from '../../model/units.ts';
import { agentName } from './agentName.ts';
import { cloneOptions } from '../../model/cloneOptions.ts';
import { fenceLevels } from './fenceLevels.ts';
import { isSimulatedOption, metaAttributes } from '../../model/metaAttributes.ts';
import { operationWords } from '../../model/operations.ts';
import type { OwnedConstraint } from '../../model/unitConstraints.ts';
import type { ClusterPlan } from './planCluster.ts';
import type { FencePlan } from './planFence.ts';
import { assignments, propertiesOf, resourceDefaults } from './properties.ts';

/** The equivalent of cib.xml as pcs(8) commands, for a running cluster. */
export function pcsScript(
  plan: ClusterPlan,
  constraints: readonly OwnedConstraint[],
  targetOs: TargetOs,
): readonly ConfigLine[] {
  const { cluster } = plan;
  const syntax = TARGET_SYSTEMS[targetOs].pcs;
  const head = [
    '#!/bin/sh',
    '# Equivalent to cib.xml, which the runbook loads. Provided for reference or for use with your own tools.',
    ...(syntax === '0.10' ? [] : [`# Requires pcs ${syntax} or later.`]),
    QUOTED_ON_PURPOSE,
    'set -eu',
  ];
  // Pacemaker stores any property, but without --force, pcs refuses those that it does not know.
  const force = cluster.extraProperties?.length ? ['--force'] : [];
  const commands = [
    command(['property', 'set', ...assignments(propertiesOf(plan)), ...force], [cluster.id]),
    command(['resource', 'defaults', 'update', ...assignments(resourceDefaults(cluster))], [cluster.id]),
    ...plan.fences.map(fenceCommand),
    ...levelCommands(plan),
    ...plan.units.flatMap((unit) => unitCommands(unit, syntax)),
    ...constraints.map((constraint) => constraintCommand(constraint, syntax)),
  ];
  return [...head.map((text) => ({ text, elementIds: [] })), ...refusal(commands), ...commands];
}

/** Shell lines that stop the script while it still contains a placeholder. They use only builtins. */
function refusal(commands: readonly ConfigLine[]): readonly ConfigLine[] {
  const open = commands.find(({ text }) => PLACEHOLDER.test(text));
  const [word] = PLACEHOLDER.exec(open?.text ?? '') ?? [];
  if (!open || word === undefined) return [];
  const text = `case ${word} in CHANGE'_'ME_*) echo 'Fill in the placeholders first.' >&2; exit 1 ;; esac`;
  // shellcheck flags the `case` word as constant, but it changes when the placeholder is filled in.
  return ['# shellcheck disable=SC2194', text].map((line) => ({ text: line, elementIds: open.elementIds }));
}

const PLACEHOLDER = /CHANGE_ME_\w+/;

function command(words: readonly string[], elementIds: readonly ElementId[]): ConfigLine {
  return { text: ['pcs', ...words.map(quoteShell)].join(' '), elementIds };
}

function fenceCommand({ id, agent, device, parameters, meta }: FencePlan): ConfigLine {
  const words = ['stonith', 'create', id, agent, ...assignments(parameters), 'op', 'monitor', 'interval=60s'];
  return command([...words, 'meta', ...assignments(meta)], [device.id]);
}

function levelCommands(plan: ClusterPlan): readonly ConfigLine[] {
  return fenceLevels(plan).map(({ host, level, fences }) =>
    command(
      ['stonith', 'level', 'add', String(level), host, ...fences.map(({ id }) => id)],
      fences.map(({ device }) => device.id),
    ),
  );
}

function unitCommands(unit: Unit, syntax: PcsSyntax): readonly ConfigLine[] {
  return unit.resources.flatMap((resource) => {
    const { id, agent, parameters, operations, elementIds } = resource;
    const meta = assignments(metaAttributes(resource));
    const words = [
      'resource',
      'create',
      id,
      agentName(resource),
      ...assignments(parameters),
      ...operations.flatMap(operationWords),
      ...(meta.length > 0 ? ['meta', ...meta] : []),
      ...formWords(resource, unit, syntax),
      ...(resource.omitsOperations ? ['--no-default-ops'] : []),
      // Without --force, pcs accepts only units that are installed on this host.
      ...(agent.standard === 'systemd' ? ['--force'] : []),
    ];
    const extra = Object.keys(optionsByName(resource.metaOptions)).filter((name) => !isSimulatedOption(name));
    const note = extra.length > 0 ? [{ text: `# Extra options, not simulated: ${extra.join(', ')}`, elementIds }] : [];
    return [...note, command(words, elementIds)];
  });
}

/** Without `--future`, pcs does not know the keyword `group`, and applies the clone's `meta` to the primitive. */
function formWords(resource: ManagedResource, unit: Unit, syntax: PcsSyntax): readonly string[] {
  const isOld = syntax === '0.10';
  if (unit.type === 'group') return isOld ? ['--group', unit.id] : ['group', unit.id, '--future'];
  const { promotable, ...rest } = cloneOptions(resource);
  const options = assignments(rest);
  const meta = isOld || options.length === 0 ? options : ['meta', ...options, '--future'];
  if (promotable !== undefined) return ['promotable', ...meta];
  return unit.type === 'clone' ? ['clone', ...meta] : [];
}

function constraintCommand(constraint: OwnedConstraint, syntax: PcsSyntax): ConfigLine {
  const words = constraintWords(constraint, syntax);
  const { text, elementIds } = command(['constraint', ...words], constraint.elementIds);
  // A bare `then` is a shell keyword, which shellcheck reports as a mistake.
  return { text: text.replace(' then ', ' "then" '), elementIds };
}

function constraintWords(constraint: OwnedConstraint, syntax: PcsSyntax): readonly string[] {
  switch (constraint.type) {
    case 'location': {
      const { id, host, score } = constraint;
      return [
        'location',
        id,
        ...(score === '-INFINITY' ? ['avoids', `${host}=INFINITY`] : ['prefers', `${host}=${score}`]),
      ];
    }
    case 'no-promotion': {
      const { id, host } = constraint;
      const rule = ['#uname', 'eq', host];
      return [
        'location',
        id,
        'rule',
        'role=Promoted',
        'score=-INFINITY',
        ...(syntax === '0.12' ? [rule.join(' ')] : rule),
      ];
    }
    case 'attribute': {
      const { id, attribute } = constraint;
      const rule = ['not_defined', attribute, 'or', attribute, 'lt', '1'];
      return ['location', id, 'rule', 'score=-INFINITY', ...(syntax === '0.12' ? [rule.join(' ')] : rule)];
    }
    case 'colocation': {
      const { id, withId } = constraint;
      // A bare negative score would be read as an option.
      const score = syntax === '0.12' || constraint.score !== 'INFINITY' ? `score=${constraint.score}` : 'INFINITY';
      const role = (side: 0 | 1): readonly string[] => (constraint.roles?.[side] === 'Promoted' ? ['Promoted'] : []);
      return ['colocation', 'add', ...role(0), id, 'with', ...role(1), withId, score];
    }
    case 'order': {
      const { firstId, thenId, promoted } = constraint;
      return ['order', promoted ? 'promote' : 'start', firstId, 'then', 'start', thenId];
    }
  }
}
