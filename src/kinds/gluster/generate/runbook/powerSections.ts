import { linesOf } from '#bundle/files/configFragment.ts';
import type { RunbookSection } from '#bundle/runbook/deployment.ts';
import { commandBlock, powerSteps } from '#bundle/runbook/powerProcedure.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { Server } from '#kinds/common/index.ts';
import { bricksPerSet } from '../../model/brickSets.ts';
import { GlusterVolume } from '../../model/elements.ts';
import { thinArbiterHosts } from '../../model/thinArbiter.ts';
import { planVolume, type VolumePlan } from '../config/volumePlan.ts';
import { poolHosts } from './packages.ts';

/** How the GlusterFS servers are shut down, and whether and how a volume runs on one of them. */
export function powerSections(index: DesignIndex): readonly RunbookSection[] {
  const hostIds = [...poolHosts(index).keys(), ...thinArbiterHosts(index).keys()];
  if (hostIds.length === 0) return [];
  const hosts = hostIds.map((id) => `\`${index.find(Server, id)?.hostName}\``).join(', ');
  return [
    ...powerSteps('servers', hostIds, {
      down: `When no client has a GlusterFS volume mounted and \`gluster volume heal VOLUME info\` lists no entries, run
\`systemctl poweroff\` on those of ${hosts} that still run.`,
      up: `Power on ${hosts}. glusterd starts the bricks.`,
    }),
    ...index.all(GlusterVolume).map((volume): RunbookSection => {
      const title = `## GlusterFS ${escapeMarkdown(volume.volumeName)}: only one server survives`;
      return {
        page: 'power',
        topic: 'gluster',
        lines: linesOf(`${title}\n\n${survivor(planVolume(volume, index))}`, volume.id),
      };
    }),
  ];
}

function survivor({ volume, options }: VolumePlan): string {
  if (volume.form === 'disperse')
    return `The volume needs ${volume.setSize - volume.redundancy} bricks of each set to read anything. No setting changes that: repair the other servers, or restore a backup.`;
  const set = `gluster volume set ${volume.volumeName}`;
  const names = ['cluster.server-quorum-type', ...(bricksPerSet(volume) > 1 ? ['cluster.quorum-type'] : [])];
  const restore = names.map((name) =>
    options[name] === undefined
      ? `gluster volume reset ${volume.volumeName} ${name}`
      : `${set} ${name} ${options[name]}`,
  );
  const heal = `\n\n1. Wait until \`gluster volume heal ${volume.volumeName} info\` lists no entries. For files in split brain, see \`95-split-brain-recovery.md\`.`;
  return `The survivor has only the files of its own bricks, and an arbiter brick has no contents. **If a brick was offline or healing before the
power failed, it lacks the writes since then.** Files that then change on both sides end in a split brain.

1. Make sure that the other servers are off, and stay off.
1. On the survivor, turn quorum off and start the bricks. The clients then mount the volume by themselves.

${commandBlock([...names.map((name) => `${set} ${name} none`), `gluster volume start ${volume.volumeName} force`])}

1. Power on the other servers when they are repaired. Once \`gluster peer status\` shows them as connected, restore quorum:

${commandBlock(restore)}${bricksPerSet(volume) > 1 ? heal : ''}`;
}
