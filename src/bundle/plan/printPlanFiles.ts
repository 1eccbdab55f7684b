import { strToU8 } from 'fflate';
import type { ElementId } from '#core/model/element.ts';
import { slugOf } from '#core/model/slug.ts';
import { sha256 } from '#formats/sha256.ts';
import { quoteShell } from '#formats/shell.ts';
import type { BundleEntry } from '../files/bundleEntry.ts';
import { textOf, type ConfigFile } from '../files/configFragment.ts';
import { RUNBOOK_LIBRARY } from '../runbook/library/index.ts';
import { singleLine } from '../runbook/singleLine.ts';
import { outcomeOf, type ChangeStep, type ExpectedConfig, type HealthCheck } from './changeStep.ts';
import { expectedName } from './expectedName.ts';
import applyScript from './library/apply.sh?raw';
import planFunctions from './library/plan.sh?raw';
import { describeOutage, NEW_BUNDLE, printPlanJson, printPlanReadme, type PrintedPlan } from './printPlanText.ts';

export interface PlanSource {
  readonly title: string;
  readonly shown: PrintedPlan;
  /** The design file of the target, by which its bundle is recognized. */
  readonly targetText: string;
  /** In the order in which they run. */
  readonly steps: readonly ChangeStep[];
  readonly expected: readonly ExpectedConfig[];
  readonly health: readonly HealthCheck[];
  readonly functions: readonly string[];
  readonly hostNames: ReadonlyMap<ElementId, string>;
  /** The hosts that the script skips if it cannot reach them. */
  readonly leavingIds: ReadonlySet<ElementId>;
  /** The hosts that have no configuration to compare or check before the first step. */
  readonly blankIds: ReadonlySet<ElementId>;
  /** The generated files that the steps use. */
  readonly files: readonly ConfigFile[];
}

/** The files of a plan's folder, sorted by path. */
export function printPlanFiles(source: PlanSource): readonly BundleEntry[] {
  const { title, shown, expected, functions, files } = source;
  const hosts = hostsOf(source);
  const text = (path: string, content: string, executable = false): BundleEntry => ({ path, content, executable });
  const references = expected.flatMap(expectedFiles).map(([path, content]) => text(path, content));
  return [
    text('README.md', printPlanReadme(shown, title, hosts)),
    text('plan.json', printPlanJson(shown)),
    text('apply.sh', printApplyScript(source, hosts), true),
    text('steps/lib.sh', [RUNBOOK_LIBRARY, planFunctions, ...functions].join('\n')),
    text('steps/run.sh', printHostScript(source, references), true),
    ...references,
    ...files.map((file) => text(file.path, textOf(file.lines), file.executable)),
  ].sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** The hosts that the script logs in to. A manual step without a check needs none. */
function hostsOf({ steps, expected, health, hostNames }: PlanSource): readonly string[] {
  const ids = [...steps.flatMap(visitedIds), ...[...expected, ...health].flatMap(({ hostIds }) => hostIds)];
  const sources = steps.flatMap(({ copied }) => copied?.fromId ?? []);
  return [...new Set([...ids, ...sources].flatMap((id) => hostNames.get(id) ?? []))].sort();
}

function visitedIds({ impact, check, hostIds, checkedIds = hostIds }: ChangeStep): readonly ElementId[] {
  return impact !== 'manual' || check !== undefined ? checkedIds : [];
}

function expectedFiles(config: ExpectedConfig): readonly (readonly [path: string, content: string])[] {
  const { title, read, toFacts, optional = '', ignored = '', before, between, after } = config;
  const base = `expected/${expectedName(config)}`;
  const header = '# Sourced by compare_config in steps/lib.sh.\n# shellcheck shell=bash disable=SC2016,SC2034\n';
  const settings = Object.entries({ title: singleLine(title), read, to_facts: toFacts, optional, ignored });
  return [
    [`${base}.sh`, header + settings.map(([name, value]) => `${name}=${quoteShell(value)}\n`).join('')],
    ...Object.entries({ before, between, after }).flatMap(([state, content]) =>
      content === undefined ? [] : [[`${base}.${state}`, content] as const],
    ),
  ];
}

/** The script that the administrator runs: the steps as tables, followed by the code that walks through them. */
function printApplyScript({ shown, steps, hostNames, leavingIds }: PlanSource, hosts: readonly string[]): string {
  const positionOf = (id: ElementId): number => hosts.indexOf(hostNames.get(id) ?? '');
  const table = (name: string, valueOf: (step: ChangeStep) => string): string =>
    `${name}=(\n${steps.map((step, at) => `  [${at + 1}]=${quoteShell(singleLine(valueOf(step)))}\n`).join('')})`;
  const positionsOf = (ids: Iterable<ElementId>): string =>
    [...ids]
      .map(positionOf)
      .filter((at) => at >= 0)
      .join(' ');
  const flagsOf = (step: ChangeStep): string => {
    const { preview, check, same, phase, impact } = step;
    const ask = impact === 'manual' && (outcomeOf(step) !== 'tested' || positionsOf(visitedIds(step)) === '');
    return Object.entries({ preview, check, same, ask, last: phase === 'verify' })
      .flatMap(([flag, isSet]) => (isSet ? flag : []))
      .join(' ');
  };
  return [
    '#!/bin/bash\n# Applies this plan to the running hosts. Read README.md first. You can safely run this script again.',
    '# shellcheck disable=SC2016 # Names from the design are single-quoted on purpose and must not expand.\nset -euo pipefail\n',
    `HOSTS=(${hosts.map(quoteShell).join(' ')})`,
    `LEAVING='${positionsOf(leavingIds)}'`,
    `WARNING=${quoteShell(singleLine(shown.warning ?? ''))}`,
    `AFTERWARD=${quoteShell(NEW_BUNDLE)}`,
    table('TITLES', ({ title }) => title),
    table('IMPACTS', ({ impact }) => impact),
    table('STEP_HOSTS', (step) => positionsOf(visitedIds(step))),
    table('NOTES', ({ outage, explanation }) =>
      [outage && describeOutage(outage), explanation].filter(Boolean).join(' '),
    ),
    table('UNDO_NOTES', ({ undo }) => (typeof undo === 'string' ? undo : '')),
    table('SOURCES', ({ copied }) => (copied ? String(positionOf(copied.fromId)) : '')),
    table('FLAGS', flagsOf),
    `\n${applyScript}`,
  ].join('\n');
}

/** The script that runs on the hosts. The code is not indented, because that would change quoted text with line breaks. */
function printHostScript(source: PlanSource, references: readonly BundleEntry[]): string {
  const { title, steps, expected, health, hostNames, leavingIds, blankIds } = source;
  const onHosts = (hostIds: readonly ElementId[], command: string): readonly string[] =>
    hostIds.length === 0
      ? []
      : [`! on ${hostIds.map((id) => quoteShell(hostNames.get(id) ?? '')).join(' ')} || ${command} || status=1`];
  const blank = onHosts(
    [...blankIds].filter((id) => hostNames.has(id)),
    '[ "$1" != start ] || return 0',
  );
  const isChecked = (id: ElementId): boolean => !blankIds.has(id) && !leavingIds.has(id);
  const all = (name: string, lines: readonly string[]): string =>
    `${name}() {\n${['local status=0', ...lines, 'return "$status"'].join('\n')}\n}`;
  const body = [
    all('compare_all', [
      ...blank,
      ...expected.flatMap((one) => onHosts(one.hostIds, `compare_config ${expectedName(one)} "$1"`)),
    ]),
    all(
      'check_health',
      health.flatMap((one) =>
        onHosts(one.hostIds.filter(isChecked), `holds ${quoteShell(singleLine(one.title))} ${quoteShell(one.test)}`),
      ),
    ),
    ...steps.flatMap(({ preview, done, commands, check, same, undo, copied }, at) => {
      const send = copied && ['pack_files', ...copied.paths].join(' ');
      const parts = { preview, done, send, run: commands.join('\n') || ':', check, same };
      return Object.entries({ ...parts, undo: typeof undo === 'string' ? undefined : undo.join('\n') }).flatMap(
        ([part, code]) => (code ? `step_${at + 1}_${part}() {\n${code}\n}` : []),
      );
    }),
  ].join('\n\n');
  const id = sha256(
    strToU8(
      JSON.stringify([
        body,
        references,
        steps.filter(({ impact }) => impact === 'manual').map(({ explanation, diff }) => [explanation, diff]),
      ]),
    ),
  ).slice(0, 16);
  return `#!/bin/bash
# The steps of the plan. apply.sh copies this folder to each host and calls this script there.
# shellcheck disable=SC2016,SC2034,SC2317,SC2329 # lib.sh calls the functions and reads the variables.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "$0")/lib.sh"
PLAN=${id}
TARGET_SUM=${sha256(strToU8(source.targetText))}
DESIGN=${quoteShell(slugOf(title))}

${body}

run_action "$@"
`;
}
