import { linesOf, type ConfigLine } from '#bundle/files/configFragment.ts';
import { EXTRA_OPTION_NOTE } from '#core/model/extraOptions.ts';
import { QUOTED_ON_PURPOSE, quoteShell } from '#formats/shell.ts';
import type { VolumePlan } from './volumePlan.ts';

/**
 * The script that creates the pool and the volume and sets its options, run on the first host (gluster(8)). It is safe
 * to rerun. `--mode=script` suppresses prompts, because stdin is closed.
 */
export function setupScript(plan: VolumePlan): readonly ConfigLine[] {
  const { volume, hosts, probes, serverQuorumRatio } = plan;
  const [first = ''] = hosts;
  const name = volume.volumeName;
  return [
    ...linesOf(
      `#!/bin/bash\n# Creates the trusted pool and the volume ${name}. Run it once on ${first}; you can safely run it again.\n${QUOTED_ON_PURPOSE}\nset -euo pipefail\n\n` +
        `# Commands can block if a peer is unreachable. Normally, none of them takes minutes.\n` +
        `g() { timeout 180 gluster --mode=script "$@"; }\n`,
      volume.id,
    ),
    ...linesOf(probes.map((probe) => `g peer probe ${probe}`).join('\n'), volume.poolId),
    ...linesOf(waitForPeers(hosts), volume.poolId),
    ...createLines(plan),
    ...linesOf('', volume.id),
    ...Object.entries(plan.options)
      .filter(([option]) => !FOR_EMPTY_VOLUMES.has(option))
      .flatMap(([option, value]) => linesOf(`g volume set ${name} ${option} ${quoteShell(value)}`, volume.id)),
    ...Object.entries(plan.extraOptions).flatMap(([option, value]) =>
      linesOf(`g volume set ${name} ${option} ${quoteShell(value)} # ${EXTRA_OPTION_NOTE}`, volume.id),
    ),
    ...(serverQuorumRatio === undefined
      ? []
      : linesOf(`g volume set all cluster.server-quorum-ratio ${serverQuorumRatio}%`, volume.poolId)),
    ...(volume.started === 'no'
      ? []
      : linesOf(
          `\nif ! g volume info ${name} | grep -x 'Status: Started' >/dev/null; then\n  g volume start ${name}\nfi`,
          volume.id,
        )),
    ...linesOf(`g volume info ${name}`, volume.id),
  ];
}

/** Options that truncate files if changed on a volume with data. They are set only on a newly created volume. */
const FOR_EMPTY_VOLUMES: ReadonlySet<string> = new Set(['features.shard']);

/** Shell that waits until every host is connected to all others, because glusterd contacts them all before it creates a volume. */
function waitForPeers(hosts: readonly string[]): string {
  if (hosts.length < 2) return '';
  return `
sees_all() { [ "$(g --remote-host="$1" pool list | grep -c 'Connected')" -ge ${hosts.length} ]; }
for host in ${hosts.join(' ')}; do
  for _ in $(seq 1 60); do
    sees_all "$host" && break
    sleep 1
  done
  sees_all "$host" || { echo "$host is not connected to all ${hosts.length} hosts of the pool" >&2; exit 1; }
done
`;
}

const FORCE_NOTE = `# Bricks of a set share a server, which requires "force". It also skips the check for bricks on the root
# filesystem, so make sure that all bricks are mounted.`;

/** The `gluster volume create` command, with one brick per line. Their order determines which bricks form a set. */
function createLines({ volume, layout, bricks, thinArbiter, needsForce, options }: VolumePlan): readonly ConfigLine[] {
  const command = ['g volume create', volume.volumeName, layout].filter(Boolean).join(' ');
  const end = `${thinArbiter === undefined ? '' : ` \\\n    ${thinArbiter}`}${needsForce ? ' force' : ''}`;
  return [
    ...(needsForce ? linesOf(FORCE_NOTE, volume.id) : []),
    ...linesOf(`if ! g volume info ${volume.volumeName} >/dev/null 2>&1; then\n  ${command} \\`, volume.id),
    ...bricks.flatMap(({ brick, text }, at) =>
      linesOf(`    ${text}${at < bricks.length - 1 ? ' \\' : end}`, brick.id, brick.serverId),
    ),
    ...Object.entries(options)
      .filter(([option]) => FOR_EMPTY_VOLUMES.has(option))
      .flatMap(([option, value]) =>
        linesOf(`  g volume set ${volume.volumeName} ${option} ${quoteShell(value)}`, volume.id),
      ),
    ...linesOf('fi', volume.id),
  ];
}
