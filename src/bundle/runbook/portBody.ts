import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { quoteShell, shellCommand } from '#formats/shell.ts';
import { linesOf, uniqueLines } from '../files/configFragment.ts';
import { ANY_SOURCE, type Deployment, type OpenPort } from './deployment.ts';
import type { PhaseBody } from './printPhase.ts';
import { printCheck } from './printStep.ts';
import { hostNamesOf, type RunbookContext } from './runbookContext.ts';
import { wrapShell } from './wrapShell.ts';

type Body = Pick<PhaseBody, 'hostIds' | 'lines'>;

/** True if the runbook closes the port to all but its sources on a host that has no firewall. */
export function isRestricted({ hostId, from }: OpenPort, { unfilteredIds }: Deployment): boolean {
  return !from.includes(ANY_SOURCE) && !unfilteredIds.includes(hostId);
}

/** Opens the ports of each host. One that needs none still closes those of a previous design. */
export function portBody({ deployment, hosts }: RunbookContext): Body {
  const hostIds = deployment.ports.length > 0 ? deployment.hostIds : [];
  const byHost = groupBy(deployment.ports, ({ hostId }) => hostId);
  const linesFor = (id: ElementId, host: string): Body['lines'] => {
    const own: readonly OpenPort[] = byHost.get(id) ?? [];
    const closed = [
      ...new Set(own.flatMap((one) => (isRestricted(one, deployment) ? `${one.ports}/${one.protocol}` : []))),
    ];
    const detect = `detect_firewall${deployment.unfilteredIds.includes(id) ? ' elsewhere' : ''}`;
    return [
      ...linesOf(`\nif step 'Open ports' ${quoteShell(host)} && apply; then\n  ${detect}`, id),
      ...uniqueLines(
        own.flatMap(({ protocol, ports, from, why, elementIds }) =>
          from.map((source) => ({ text: `  ${shellCommand('open_port', protocol, ports, source, why)}`, elementIds })),
        ),
      ),
      ...(closed.length === 0 ? [] : linesOf(wrapShell(`  restrict_ports ${closed.join(' ')}`), id)),
      ...linesOf('  close_ports\nfi', id),
    ];
  };
  return {
    hostIds,
    lines: hostIds.flatMap((id) => {
      const host = hosts.get(id);
      return host === undefined ? [] : linesFor(id, host);
    }),
  };
}

/** The end of the verification: the ports are restricted, and those of a previous design are closed. */
export function portCheckBody(context: RunbookContext): Body {
  const { deployment } = context;
  const hostIds = deployment.ports.length > 0 ? deployment.hostIds : [];
  const restricted = new Set(deployment.ports.flatMap((port) => (isRestricted(port, deployment) ? port.hostId : [])));
  const check = (title: string, run: string, ids: readonly ElementId[]): Body['lines'] =>
    ids.length === 0 ? [] : printCheck({ title, run, elementIds: ids }, hostNamesOf(ids, context));
  return {
    hostIds,
    lines: [
      ...check('Check that the ports are restricted', 'need_filter', [...restricted]),
      ...check(
        'Close the ports of a previous design',
        'close_left_ports',
        hostIds.filter((id) => !restricted.has(id)),
      ),
    ],
  };
}
