import { linesOf, type ConfigLine } from '#bundle/files/configFragment.ts';
import type { ElementId } from '#core/model/element.ts';
import { quoteShell } from '#formats/shell.ts';
import { needsAgent, type Program, type Switchover } from './planSwitchovers.ts';
import guards from './switchover.sh?raw';

/** The shell commands that start and stop a resource. They can be repeated safely. */
interface Action {
  readonly start: string;
  /** Absent for a clone, which other resources may still need. */
  readonly stop?: string | undefined;
  readonly elementIds: readonly ElementId[];
}

/**
 * The script that makes a host the primary and starts what runs on the resources, or does the reverse (DRBD user's guide,
 * basic manual failover). DRBD refuses a second primary only while it is connected, so the script checks that first.
 */
export function switchoverScript(
  { plans, resources, fixedMounts, fixedServices }: Switchover,
  hostId: ElementId,
): readonly ConfigLine[] {
  const ids = plans.map(({ resource }) => resource.id);
  const names = plans.map(({ name }) => name);
  const actions: readonly Action[] = [
    ...plans.map(({ name, resource }) => ({
      start: `drbdadm primary ${name}`,
      stop: `drbdadm secondary ${name}`,
      elementIds: [resource.id],
    })),
    ...fixedMounts.filter(({ serverId }) => serverId === hostId).map(({ id, path }) => mountAction(path, [], [id])),
    ...resources
      .filter(({ serverIds }) => serverIds.includes(hostId))
      .map((resource) => ({
        ...startAndStop(resource),
        ...(resource.form.type === 'clone' ? { stop: undefined } : {}),
      })),
    ...fixedServices.filter(({ serverIds }) => serverIds.includes(hostId)).map(startAndStop),
  ];
  const body = (list: readonly Action[], verb: 'start' | 'stop'): readonly ConfigLine[] =>
    list.flatMap((action) => (action[verb] === undefined ? [] : linesOf(`    ${action[verb]}`, ...action.elementIds)));
  return [
    ...linesOf(
      `#!/bin/bash
# Starts or stops ${names.join(', ')} on this host, with all mounts and services. See runbook/92-manual-switchover.md.
set -euo pipefail

${guards}
case "\${1:-}" in
  start)
${names.map((name) => `    [ "\${2:-}" = --peer-is-down ] || require_peers ${name}`).join('\n')}`,
      ...ids,
    ),
    ...body(actions, 'start'),
    ...linesOf('    ;;\n  stop)', ...ids),
    ...body(actions.toReversed(), 'stop'),
    ...linesOf(
      '    ;;\n  *)\n    echo "Usage: $0 start [--peer-is-down] [--dry-run] | stop [--dry-run]" >&2\n    exit 2\n    ;;\nesac',
      ...ids,
    ),
  ];
}

export function startAndStop(resource: Program): Action {
  const { id, agent, parameters, elementIds } = resource;
  if (agent.standard === 'systemd') {
    const unit = quoteShell(agent.type);
    return { start: `systemctl start ${unit}`, stop: `systemctl stop ${unit}`, elementIds };
  }
  if (needsAgent(resource)) {
    const variables = Object.entries(parameters).map(([name, value]) => `OCF_RESKEY_${name}=${value}`);
    const program = `/usr/lib/ocf/resource.d/${agent.provider ?? 'heartbeat'}/${agent.type}`;
    const words = ['env', 'OCF_ROOT=/usr/lib/ocf', `OCF_RESOURCE_INSTANCE=${id}`, ...variables, program];
    const call = words.map(quoteShell).join(' ');
    return { start: `${call} start`, stop: `${call} stop`, elementIds };
  }
  const { device = '', directory = '', fstype = 'auto', options } = parameters;
  return mountAction(directory, ['-t', fstype, ...(options === undefined ? [] : ['-o', options]), device], elementIds);
}

function mountAction(path: string, source: readonly string[], elementIds: readonly ElementId[]): Action {
  const point = quoteShell(path);
  return {
    start: `mountpoint -q ${point} || { mkdir -p ${point} && mount ${[...source.map(quoteShell), point].join(' ')}; }`,
    stop: `! mountpoint -q ${point} || umount ${point}`,
    elementIds,
  };
}
