import type { ElementId } from '../../src/core/model/element.ts';
import type { GuestPlan, Interface, LabPlan } from '../plan/planLab.ts';
import { run } from '../support/system.ts';
import type { Guest } from './guest.ts';

/** Creates one bridge per network and one tap device per guest and network, in the current network namespace. */
export async function createNetwork({ bridges, guests, deviceAddresses }: LabPlan): Promise<void> {
  for (const {
    routes: [cidr],
  } of bridges)
    if (cidr !== undefined)
      await run(['sysctl', '-q', `net.${cidr.includes(':') ? 'ipv6' : 'ipv4'}.conf.all.forwarding=1`]);
  await ip([
    'link set lo up',
    ...deviceAddresses.map((address) => `address add ${address} dev lo`),
    ...bridges.flatMap(({ name, address, mtu }, at) => [
      // A fixed MAC address keeps the ARP caches of resumed guests valid.
      `link add ${name} address ${macAddress(255, at)} mtu ${mtu} type bridge`,
      `address add ${address} dev ${name}`,
      `link set ${name} up`,
    ]),
    ...guests
      .flatMap(({ interfaces }) => interfaces)
      .flatMap(({ tap, bridge }) => [
        `tuntap add ${tap} mode tap`,
        `link set ${tap} mtu ${bridge.mtu} master ${bridge.name} up`,
      ]),
    ...guests.flatMap(noDetourRules),
  ]);
}

/**
 * A guest drops the addresses of a link that has no carrier, and then tries its default gateway. That is this namespace, which
 * has the addresses of all filers and portals, so it would answer although their network is cut.
 */
function noDetourRules({ interfaces, sshAddress }: GuestPlan): readonly string[] {
  return interfaces
    .filter(({ bridge }) => bridge.networkId !== undefined && !bridge.address.includes(':'))
    .map(({ bridge }) => `rule add from ${bridge.address} to ${sshAddress} blackhole`);
}

/** Cuts or restores a network. The guests lose their carrier, as they do when its switch reboots. */
export async function setNetwork(guests: readonly Guest[], networkId: ElementId, isUp: boolean): Promise<void> {
  await setPorts(guests, ({ bridge }) => bridge.networkId === networkId, isUp);
}

/** Cuts or restores all networks of a server. It still reaches its fence devices, which are behind the lab's own network. */
export async function setServerLinks(guests: readonly Guest[], serverId: ElementId, isUp: boolean): Promise<void> {
  const own = guests.filter(({ plan }) => plan.id === serverId);
  await setPorts(own, ({ bridge }) => bridge.networkId !== undefined, isUp);
}

/** Cuts or restores the link of a routed subnet. Packets vanish without an answer, and its own hosts still reach each other. */
export async function setRoutedLink({ bridges }: LabPlan, subnetId: ElementId, isUp: boolean): Promise<void> {
  for (const { address } of bridges.filter((bridge) => bridge.subnetId === subnetId)) {
    for (const end of ['from', 'to'])
      await run([
        'ip',
        address.includes(':') ? '-6' : '-4',
        'rule',
        isUp ? 'del' : 'add',
        end,
        address,
        'priority',
        '100',
        'blackhole',
      ]);
  }
}

/** A port also leaves its bridge, so that it stays cut if its guest reboots. */
async function setPorts(
  guests: readonly Guest[],
  isChosen: (port: Interface) => boolean,
  isUp: boolean,
): Promise<void> {
  const ports = guests.flatMap(({ plan }) => plan.interfaces).filter(isChosen);
  await ip(ports.map(({ tap, bridge }) => `link set ${tap} ${isUp ? `master ${bridge.name}` : 'nomaster'}`));
  for (const guest of guests.filter(({ isRunning }) => isRunning))
    for (const [at, port] of guest.plan.interfaces.entries())
      if (isChosen(port)) await guest.monitor('set_link', { name: `net${at}`, up: isUp });
}

export function macAddress(host: number, port: number): string {
  return `52:54:00:00:${[host, port].map((byte) => byte.toString(16).padStart(2, '0')).join(':')}`;
}

function ip(commands: readonly string[]): Promise<string> {
  return run(['ip', '-batch', '-'], { input: `${commands.join('\n')}\n` });
}
