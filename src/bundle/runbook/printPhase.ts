import { byStepOrder } from './order.ts';
import type { ElementId } from '#core/model/element.ts';
import { quoteShell } from '#formats/shell.ts';
import { linesOf, type ConfigFragment, type ConfigLine } from '../files/configFragment.ts';
import type { RunbookStep } from './deployment.ts';
import { PHASE_NAMES, PHASES, READ_ONLY_PHASES, type Phase } from './phases.ts';
import { hostNamesOf, type RunbookContext } from './runbookContext.ts';
import { HEALTH_OPTION } from './printHealth.ts';
import { printCheck, printStep } from './printStep.ts';

/** A runbook script without its header and footer. */
export interface PhaseBody {
  readonly phase: Phase;
  readonly hostIds: readonly ElementId[];
  readonly lines: readonly ConfigLine[];
}

/** The steps of a phase, in stage order. */
export function stepLines(steps: readonly RunbookStep[], context: RunbookContext): readonly ConfigLine[] {
  return [...steps]
    .sort((a, b) => byStepOrder(a, b) || (a.title < b.title ? -1 : a.title > b.title ? 1 : 0))
    .flatMap((step) => {
      const hosts = hostNamesOf(step.hostIds, context);
      return hosts.length === 0 ? [] : (READ_ONLY_PHASES.has(step.phase) ? printCheck : printStep)(step, hosts);
    });
}

/** The lines between the description of a script and its first command. Names from the design are single-quoted on purpose (SC2016). */
export const PROLOGUE = `# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"`;

/** The complete script. It first checks that the previous script has run on this host. */
export function printPhase(body: PhaseBody, bodies: readonly PhaseBody[], context: RunbookContext): ConfigFragment {
  const { phase, lines } = body;
  const hosts = hostNamesOf(body.hostIds, context);
  const { file, title } = PHASES[phase];
  const head = `#!/bin/bash
# ${title}. Run it as root on: ${hosts.join(', ')}.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
${PROLOGUE}
${phase === 'verify' ? `${HEALTH_OPTION}\n` : ''}read_options "$@"
start_phase ${[context.slug, file, ...hosts].map(quoteShell).join(' ')}`;
  const order = phasesBefore(body, bodies).map(([before, hostIds]) => {
    return ['after', PHASES[before].file, ...hostNamesOf(hostIds, context)].map(quoteShell).join(' ');
  });
  const begin = phase === 'preflight' ? ['require_same_design'] : READ_ONLY_PHASES.has(phase) ? [] : ['begin_phase'];
  return {
    path: `runbook/${file}`,
    exclusive: true,
    executable: true,
    lines: [...linesOf([head, ...order, ...begin].join('\n')), ...lines, ...linesOf('\nend_phase')],
  };
}

/** For each host of this phase, the nearest earlier phase that applies to that host. */
function phasesBefore(
  { phase, hostIds }: PhaseBody,
  bodies: readonly PhaseBody[],
): readonly (readonly [Phase, readonly ElementId[]])[] {
  const earlier = bodies.filter((other) => PHASE_NAMES.indexOf(other.phase) < PHASE_NAMES.indexOf(phase));
  const last = new Map(earlier.flatMap((other) => other.hostIds.map((id) => [id, other.phase] as const)));
  return earlier.flatMap((other): [Phase, ElementId[]][] => {
    const here = hostIds.filter((id) => last.get(id) === other.phase);
    return here.length > 0 ? [[other.phase, here]] : [];
  });
}
