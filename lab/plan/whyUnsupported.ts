import type { DesignIndex } from '../../src/core/model/designIndex.ts';
import { isInSubnet, parseIp, parseSubnet } from '../../src/core/network/subnet.ts';
import { Cluster, FenceDevice } from '../../src/kinds/cluster/index.ts';
import { isReactor } from '../../src/kinds/cluster/model/managers.ts';
import { Address, Disk, FloatingAddress, Network, Server } from '../../src/kinds/common/index.ts';
import { Export, Filer } from '../../src/kinds/nas/index.ts';
import { SanArray, SanController } from '../../src/kinds/san/index.ts';
import { Subnet } from '#kinds/common/index.ts';

const MAX_GUESTS = 6;

/** The lab's own address in the network over which it reaches the guests, from the benchmarking range of RFC 2544. */
export const GATEWAY = '198.18.0.1';

/** Every reason why the lab cannot host a design. */
export function whyUnsupported(index: DesignIndex): readonly string[] {
  const clusters = index.all(Cluster);
  const servers = index.all(Server).length;
  const each = <T extends { readonly name: string }>(elements: readonly T[], text: string): string[] =>
    elements.map(({ name }) => `${name} ${text}`);
  return [
    ...(servers > MAX_GUESTS ? [`The design has ${servers} servers. The lab boots at most ${MAX_GUESTS}.`] : []),
    ...(clusters.length <= 1 && !clusters.some(isReactor)
      ? []
      : ['The lab hosts one Pacemaker cluster, or no cluster.']),
    ...each(
      clusters.filter(({ fencing }) => fencing === 'off'),
      'has no fencing, so it cannot recover from a killed node safely.',
    ),
    ...each(
      index.all(FenceDevice).filter((device) => !isIpmi(device) && !isSbd(device)),
      'is not an IPMI device with an IPv4 address, nor SBD. The lab emulates no other fence devices.',
    ),
    ...each(
      index.all(SanArray).filter((array) => array.transport !== 'iscsi' || array.authentication === 'mutual-chap'),
      'uses Fibre Channel or mutual CHAP. The lab provides iSCSI with one-way CHAP or without authentication.',
    ),
    // These addresses are passed to programs that run as root, and a design can waive the rules that check them.
    ...each(
      [
        ...index.all(SanController).filter(({ port }) => !parseIp(port)),
        ...[...index.all(Filer), ...index.all(Address), ...index.all(FloatingAddress)].filter(({ ip }) => !parseIp(ip)),
        ...[...index.all(Network), ...index.all(Subnet)].filter(({ cidr }) => !parseSubnet(cidr)),
      ],
      'has no valid IP address.',
    ),
    ...each(
      index
        .all(Export)
        .filter(({ filerId }) => index.find(Filer, filerId))
        .filter(({ version, security = 'sys' }) => version === '3' || security !== 'sys'),
      'uses NFSv3 or Kerberos. The filer of the lab provides NFSv4 with sec=sys.',
    ),
    ...each(
      index.all(Disk).filter(({ purpose, device }) => purpose === 'data' && /^\/dev\/vda\d*$/.test(device)),
      'is on /dev/vda, which is the system disk of each guest.',
    ),
    ...each(
      [...index.all(Network), ...index.all(Subnet)].filter(({ cidr }) => isInSubnet(GATEWAY, cidr)),
      `contains ${GATEWAY}, which the lab uses itself.`,
    ),
  ];
}

export function isIpmi({ agent, ip }: FenceDevice): boolean {
  return agent === 'fence_ipmilan' && parseIp(ip)?.bits === 32;
}

export function isSbd({ agent }: FenceDevice): boolean {
  return agent === 'fence_sbd';
}
