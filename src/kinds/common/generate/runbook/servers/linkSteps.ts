import type { PackageNeed, RunbookStep } from '#bundle/runbook/deployment.ts';
import { singleLine } from '#bundle/runbook/singleLine.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { quoteShell } from '#formats/shell.ts';
import { Address } from '../../../model/elements/index.ts';
import { FloatingAddress } from '../../../model/services/floatingAddresses.ts';
import { linkLabels, serversOfAddress } from '../../../model/links/links.ts';
import { systemFamily } from '../../../model/system/targetSystems.ts';

/** Steps that check that each address is on the interface, VLAN and bond of the design. The bundle does not configure interfaces. */
export function linkSteps(index: DesignIndex): readonly RunbookStep[] {
  return index
    .all(Address)
    .filter((address) => isIpAddress(address.ip) && linkLabels(address).length > 0)
    .map((address) => ({
      phase: 'preflight',
      stage: 'links',
      title: `Check the interface of ${address.ip}`,
      hostIds: [address.serverId],
      requires: 'Configure the interfaces, bonds and VLANs that the design specifies.',
      run: linkChecks(address).join('\n'),
      elementIds: [address.id],
    }));
}

/** Shell checks for an address's interface. A bond may be below a VLAN or bridge; sysfs links to lower interfaces (sysfs-class-net). */
function linkChecks({ ip, interfaceName: name, vlanId, linkType }: Address): readonly string[] {
  const stack = `device=$(ip -o address show to ${ip} | awk 'NR == 1 { sub(/@.*/, "", $2); print $2 }')`;
  const below = `for lower in "/sys/class/net/$device"{,/lower_*,/lower_*/lower_*,/lower_*/lower_*/lower_*}; do
  [ ! -e "$lower" ] || ip -d -o link show dev "$(basename "$(realpath "$lower")")"
done`;
  return [
    stack,
    ...(name
      ? [
          `wanted=${quoteShell(singleLine(name))}`,
          `[ "$device" = "$wanted" ] || fail "${ip} is on $device, but the design specifies $wanted"`,
        ]
      : []),
    ...(vlanId !== undefined || linkType === 'bond' ? [`links=$(${below})`] : []),
    ...(vlanId === undefined
      ? []
      : [
          `grep -E ' vlan protocol [^ ]+ id ${vlanId} ' <<<"$links" >/dev/null || fail '${ip} is not in VLAN ${vlanId}'`,
        ]),
    ...(linkType === 'bond'
      ? [`[ "$(grep -c ' bond_slave ' <<<"$links")" -ge 2 ] || fail '${ip} is not on a bond with at least two ports'`]
      : []),
  ];
}

/** The programs that the link monitors require. ethmonitor checks for arping and bc even if it does not call them. */
export function monitorPackages(index: DesignIndex): readonly PackageNeed[] {
  const isDebian = systemFamily(index.design.targetOs) === 'debian';
  const packages = {
    ping: [isDebian ? 'iputils-ping' : 'iputils'],
    ethmonitor: [isDebian ? 'iputils-arping' : 'iputils', 'bc'],
  };
  return index
    .all(FloatingAddress)
    .flatMap((address) =>
      address.monitor
        ? [{ hostIds: serversOfAddress(address, index), packages: packages[address.monitor], elementIds: [address.id] }]
        : [],
    );
}
