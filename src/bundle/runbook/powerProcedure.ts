import type { ElementId } from '#core/model/element.ts';
import { linesOf } from '../files/configFragment.ts';
import type { RunbookSection } from './deployment.ts';
import { PHASES } from './phases.ts';
import { hostNamesOf, type RunbookContext } from './runbookContext.ts';

/** What is shut down together. Each of these uses the storage of the later ones. */
type Layer = 'clients' | 'client-clusters' | 'storage-clusters' | 'servers' | 'devices';

/** One step of the planned shutdown and its counterpart at the start, as Markdown. Their layer decides the order. */
export function powerSteps(
  layer: Layer,
  elementIds: readonly ElementId[],
  { down, up }: { readonly down: string; readonly up: string },
): readonly RunbookSection[] {
  const item = (text: string): RunbookSection['lines'] =>
    linesOf(`1. ${text.replace(/\n(?=.)/g, '\n   ')}`, ...elementIds);
  return [
    { page: 'power', topic: `down-${layer}`, lines: item(down) },
    { page: 'power', topic: `up-${layer}`, lines: item(up) },
  ];
}

/** Commands as a code block inside a numbered step. */
export function commandBlock(commands: readonly string[]): string {
  return commands.map((command) => `       ${command}`).join('\n');
}

const HEALTH = `\`runbook/${PHASES.verify.file} --health\``;

const INTRODUCTION = `## After a power cut

Power everything on, in any order. A host whose storage is late repeats its logins, mounts and service starts until they succeed;
\`systemctl list-units 'quorate-*'\` shows what it still tries. Then run ${HEALTH} on each host, which names
what is still missing.

Nothing overrides quorum or chooses between diverged copies by itself. If a host stays down, see the sections at the end of this page.

## Shutting everything down`;

/** The page on power cuts. Element kinds add their steps, and the procedures for a lone survivor. */
export function powerProcedure(context: RunbookContext): readonly RunbookSection[] {
  const { hostIds, sections } = context.deployment;
  const covered = new Set(
    sections.flatMap(({ topic, lines }) => (topic.startsWith('down-') ? (lines[0]?.elementIds ?? []) : [])),
  );
  const otherIds = hostIds.filter((id) => !covered.has(id));
  const others = hostNamesOf(otherIds, context)
    .map((host) => `\`${host}\``)
    .join(', ');
  const steps = { down: `On ${others}, run \`systemctl poweroff\`.`, up: `Power on ${others}.` };
  return [
    { page: 'power', topic: 'procedure', lines: linesOf(INTRODUCTION) },
    ...(otherIds.length > 0 ? powerSteps('clients', otherIds, steps) : []),
    { page: 'power', topic: 'start', lines: linesOf('## Starting everything again') },
    { page: 'power', topic: 'check', lines: linesOf(`1. Run ${HEALTH} on each host until it reports OK.`) },
  ];
}
