import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';

const HYPERVISOR = 'qemu:///system';

const RESPONDS = `virsh --connect ${HYPERVISOR} version >/dev/null`;
const isEnabled = (daemon: string): string =>
  `{ systemctl is-enabled --quiet ${daemon}.service || systemctl is-enabled --quiet ${daemon}.socket; } 2>/dev/null`;
const IS_READY = `{ ${isEnabled('virtqemud')} ||\n  ${isEnabled('libvirtd')}; } &&\n  ${RESPONDS} 2>&1`;

const DRIVERS = ['qemu', 'interface', 'network', 'nodedev', 'nwfilter', 'secret', 'storage'];

/**
 * Pacemaker stops before the units that this target follows. The VirtualDomain agent adds only libvirtd.service, so a modular daemon could
 * stop first, and the guests could neither migrate nor stop (resource-agents, issue 2081). systemd ignores the units that do not exist.
 */
const SHUTDOWN_ORDER = {
  path: '/etc/systemd/system/resource-agents-deps.target.d/quorate-libvirt.conf',
  text: ['[Unit]', ...DRIVERS.map((driver) => `After=virt${driver}d.service`)].join('\n'),
};

/** Shell code that starts libvirt: the modular daemons or libvirtd, whichever the host's packages enable (libvirt, Daemons). */
const START = `if ${isEnabled('virtqemud')} || ! systemctl cat libvirtd.service >/dev/null 2>&1; then
  for driver in ${DRIVERS.join(' ')}; do
    if systemctl cat "virt\${driver}d.socket" >/dev/null 2>&1; then systemctl enable --now "virt\${driver}d.socket"; fi
  done
else
  systemctl enable --now libvirtd.service
fi
${RESPONDS} || fail 'libvirt does not respond. Check journalctl -u libvirtd -u virtqemud'`;

/**
 * Starts libvirt on VM hosts. The runbook installs packages without starting them, and a guest's start would wait forever for the hypervisor
 * (resource-agents, heartbeat/VirtualDomain).
 */
export function libvirtSteps({ managed, managers }: ViewContext): readonly RunbookStep[] {
  return managed
    .filter(
      ({ agent, parameters }) =>
        agent.type === 'VirtualDomain' && (parameters['hypervisor'] ?? HYPERVISOR) === HYPERVISOR,
    )
    .flatMap(({ serverIds: hostIds, elementIds }): RunbookStep[] => [
      {
        phase: 'packages',
        stage: 'libvirt',
        title: 'Enable and start libvirt',
        hostIds,
        done: IS_READY,
        run: START,
        elementIds,
      },
      ...hostIds
        .filter((hostId) => managerOn(hostId, managers))
        .map((hostId): RunbookStep => ({
          phase: 'packages',
          stage: 'libvirt',
          title: 'Keep libvirt running until the cluster has stopped',
          hostIds: [hostId],
          done: `is_installed ${SHUTDOWN_ORDER.path}`,
          installs: SHUTDOWN_ORDER,
          run: `put_file ${SHUTDOWN_ORDER.path} 644\nreload_units`,
          elementIds,
        })),
      {
        phase: 'verify',
        stage: 'libvirt',
        title: 'Check that libvirt is enabled and responds',
        hostIds,
        run: `{ ${IS_READY}; } ||\n  fail 'libvirt is disabled or does not respond. Check systemctl status libvirtd virtqemud'`,
        elementIds,
      },
    ]);
}
