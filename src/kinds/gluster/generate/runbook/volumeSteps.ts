import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { bricksPerSet, isArbiter } from '../../model/brickSets.ts';
import { GlusterVolume } from '../../model/elements.ts';
import { planVolume, type VolumePlan } from '../config/volumePlan.ts';

/** A non-interactive gluster(8) command that times out if a peer is unreachable. */
const G = 'timeout 60 gluster --mode=script';

/**
 * Creates each volume once, on the first host of its pool, and verifies it at the end.
 *
 * @throws ConfigProblem for a volume that glusterd would reject.
 */
export function volumeSteps({ index }: ViewContext): readonly RunbookStep[] {
  return index.all(GlusterVolume).flatMap((volume, at) => {
    const plan = planVolume(volume, index);
    const { bricks, hostIds } = plan;
    const common = {
      stage: 'gluster-volumes' as const,
      rank: at,
      hostIds: hostIds.slice(0, 1),
      elementIds: [volume.id, ...bricks.map(({ brick }) => brick.id)],
    };
    const isAsDesigned = asDesigned(plan, index);
    const script = `bash "$BUNDLE"/gluster/setup-${volume.volumeName}.sh`;
    return [
      {
        ...common,
        phase: 'shared-storage',
        title: `Create the volume ${volume.volumeName}`,
        done: isAsDesigned,
        run: script,
        check: isAsDesigned,
      },
      ...(volume.started === 'no' ? [] : [verifyStep(plan, common)]),
    ];
  });
}

/** A shell test for whether `gluster volume info` matches the design. */
function asDesigned(plan: VolumePlan, index: DesignIndex): string {
  const { volume, bricks, options, hosts, serverQuorumRatio } = plan;
  const lines = [
    `Status: ${volume.started === 'no' ? 'Created' : 'Started'}`,
    ...bricks.map(({ brick, text }, at) => `Brick${at + 1}: ${text}${isArbiter(brick, index) ? ' (arbiter)' : ''}`),
    ...Object.entries(options).map(([name, value]) => `${name}: ${value}`),
  ];
  return [
    `[ "$(${G} pool list | grep -cw Connected)" -ge ${hosts.length} ]`,
    `info=$(${G} volume info ${volume.volumeName})`,
    ...lines.map((line) => `grep -qxF ${quoteShell(line)} <<<"$info"`),
    ...(serverQuorumRatio === undefined
      ? []
      : [`${G} volume get all cluster.server-quorum-ratio | grep -qw ${serverQuorumRatio}%`]),
  ].join(' &&\n');
}

/** Checks that all bricks are online and no heals are pending. A heal in progress gets one minute. */
function verifyStep(
  { volume, bricks }: VolumePlan,
  common: Pick<RunbookStep, 'stage' | 'rank' | 'hostIds' | 'elementIds'>,
): RunbookStep {
  const name = volume.volumeName;
  const hasCopies = bricksPerSet(volume) > 1;
  const isOnline = `${G} volume status ${name} detail | grep -cE '^Online +: Y' | grep -qx ${bricks.length}`;
  const isHealed = `${G} volume heal ${name} info | grep -cx 'Number of entries: 0' | grep -qx ${bricks.length}`;
  const runs = `wait_for 60 ${quoteShell(isOnline)} 'all bricks of ${name} to come online' ||
  fail 'a brick is offline. Check gluster volume status ${name}'`;
  // The self-heal daemon pauses for 10 minutes (cluster.heal-timeout), and one pass can leave a file, so each poll starts another.
  const heals = `wait_for 60 ${quoteShell(`${isHealed} ||\n{ ${G} volume heal ${name}; false; }`)} '${name} to finish healing' ||
  fail 'files are pending heal. Check gluster volume heal ${name} info'`;
  return {
    ...common,
    phase: 'verify',
    title: `Check that all bricks of ${name} are online${hasCopies ? ' and healed' : ''}`,
    run: hasCopies ? `${runs}\n${heals}` : runs,
  };
}
