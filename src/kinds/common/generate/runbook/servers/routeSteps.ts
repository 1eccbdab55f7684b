import type { DesignIndex } from '#core/model/designIndex.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { Address, Network } from '#kinds/common/model/elements/index.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { subnetOf } from '#kinds/common/model/links/subnetOf.ts';

/** Checks that each host reaches one host in every other subnet of its networks. The bundle does not configure routes. */
export function routeSteps(index: DesignIndex): readonly RunbookStep[] {
  return index.all(Network).flatMap(({ id }) => {
    const addresses = index.by(Address, 'networkId', id).filter(({ ip }) => isIpAddress(ip));
    const subnets = [...groupBy(addresses, (one) => subnetOf(one, index)).values()];
    return subnets.flatMap((own) => {
      const targets = subnets.flatMap((other) => (other === own ? [] : other[0].ip));
      return (targets.length === 0 ? [] : own).map(({ id: addressId, ip, serverId }): RunbookStep => ({
        phase: 'preflight',
        stage: 'links',
        title: `Check the routes from ${ip}`,
        hostIds: [serverId],
        requires:
          'Route between the subnets of each network, through the interface that has the address in that network. Allow ping.',
        run: targets.map((target) => routeCheck(ip, target)).join('\n'),
        elementIds: [addressId],
      }));
    });
  });
}

/** A default route through another interface would take the traffic out of its network. */
function routeCheck(ip: string, target: string): string {
  return `device=$(ip -o address show to ${ip} | awk 'NR == 1 { sub(/@.*/, "", $2); print $2 }')
ip route get ${target} from ${ip} | grep -F " dev $device " >/dev/null || fail "the route to ${target} does not use $device, which has ${ip}"
ping -q -c 1 -w 10 -I ${ip} ${target} >/dev/null || fail '${target} does not answer a ping from ${ip}. Check the routes in both directions'`;
}
