import { joinNames } from '#core/rules/formatNames.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { deployStandby, systemFamily } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { Program } from '../config/planSwitchovers.ts';
import { commandsOf, type Takeover } from '../config/takeoverScript.ts';
import { switchoverPackages } from './switchover.ts';

/** The agents and parameters that need a virtual IP address. Without `portals`, iSCSITarget listens on all addresses. */
const ADDRESS_AGENTS = new Set(['portblock', 'nfsnotify']);
const ADDRESS_PARAMETERS = new Set(['portals', 'nfs_ip']);

function withoutVirtualAddresses(resources: readonly Program[]): readonly Program[] {
  return resources
    .filter(({ agent }) => !ADDRESS_AGENTS.has(agent.type))
    .map((resource) => ({
      ...resource,
      parameters: Object.fromEntries(
        Object.entries(resource.parameters).filter(([name]) => !ADDRESS_PARAMETERS.has(name)),
      ),
    }));
}

function uses({ left }: Takeover, agentType: RegExp): boolean {
  return left.some(({ agent }) => agentType.test(agent.type));
}

/** What the clients of NFS and iSCSI need after a takeover, besides the new address, as Markdown sentences. */
export function clientNotes(takeover: Takeover): readonly string[] {
  return [
    ...(uses(takeover, /nfs/)
      ? ['On each NFS client, stop the services that use the export, run `umount -f` on it, and mount it again.']
      : []),
    ...(uses(takeover, /^iSCSITarget$/)
      ? ['On each iSCSI initiator, unmount the LUNs, log out, and discover the target at its new address.']
      : []),
  ];
}

/** The section on what the takeover script does not start: its preparation and its commands. Empty if it starts everything. */
export function byHandSection(takeover: Takeover, context: ViewContext): string {
  const { host, left } = takeover;
  if (left.length === 0) return '';
  const { start, stop } = commandsOf(withoutVirtualAddresses(left));
  const titles = escapeMarkdown(left.map(({ title }) => title).join(', '));
  return `

## Start by hand on ${host}

On \`${host}\`, the bundle sets up only the firewall rules for these: ${titles}. Prepare and rehearse them in advance:

${preparations(takeover, context)
  .map((text) => `- ${text}`)
  .join('\n')}

To start them, run the following as root. If a command names storage that has no copy, restore that storage first.

${codeBlock(start)}

To stop them:

${codeBlock(stop)}`;
}

function preparations(takeover: Takeover, context: ViewContext): readonly string[] {
  const { hostId, left } = takeover;
  const standby = deployStandby(hostId, new Set(left.flatMap(({ elementIds }) => elementIds)), context);
  const agents = switchoverPackages({ hostIds: [hostId], resources: left, fixedServices: [] }, context);
  const [hasLvm, hasNfs] = [uses(takeover, /^LVM-activate$/), uses(takeover, /nfs/)];
  const kernelServer = systemFamily(context.index.design.targetOs) === 'red-hat' ? 'nfs-utils' : 'nfs-kernel-server';
  const packages = [
    ...[...(standby.packages ?? []), ...agents]
      .filter(({ elementIds }) => left.some((one) => one.elementIds.some((id) => elementIds.includes(id))))
      .flatMap((need) => need.packages),
    ...(hasLvm ? ['lvm2'] : []),
    ...(uses(takeover, /^nfsserver$/) ? [kernelServer, 'psmisc'] : hasNfs ? ['nfs-ganesha', 'nfs-ganesha-vfs'] : []),
  ];
  const names = (all: readonly string[]): string => escapeMarkdown(joinNames([...new Set(all)]));
  return [
    ...(packages.length > 0
      ? [
          `Install ${names(packages)}. Stop and disable the services that they start, and copy their configuration from production.`,
        ]
      : []),
    // The agent replaces the system ID of the group with that of its host, and fails without one (resource-agents, LVM-activate).
    ...(hasLvm
      ? [
          'Set `system_id_source = "uname"` in the `global` section of `/etc/lvm/lvm.conf`. A volume group has the system ID of a production host, so `vgchange -ay` fails. The commands below take it over, and the cluster takes it back.',
        ]
      : []),
    ...(hasNfs
      ? [
          'If the NFS clients have other addresses after a takeover, add them to the exports in the design, and deploy it again. The firewall admits no others.',
        ]
      : []),
  ];
}

/** An indented block, which no text can end early. Its subshell stops at the first failure, so no service starts without its data. */
function codeBlock(commands: readonly string[]): string {
  return ['(', 'set -e', ...commands, ')'].join('\n').replace(/^/gm, '    ');
}
