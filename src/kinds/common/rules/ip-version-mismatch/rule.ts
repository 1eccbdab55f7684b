import { claimsOf, claimTypesOf } from '#core/claims/claim.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { parseIp, parseSubnet } from '#core/network/subnet.ts';
import { defineRule, type RuleContext, type Violation } from '#core/rules/rule.ts';
import { Address, Network } from '../../model/elements/index.ts';
import { IP_ADDRESSES, SUBNETS } from '../../model/namespaces.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';

const VERSIONS = { 32: 'IPv4', 128: 'IPv6' } as const;

export const rule = defineRule({
  id: 'common/ip-version-mismatch',
  title: 'IPv4 and IPv6 in one network',
  severity: 'error',
  effect: 'starts-down',
  remedy: 'Use one IP version throughout the network, or add a network for the other version.',
  sources: [{ title: 'corosync.conf(5)' }, { title: 'drbd.conf(5), address' }],
  appliesTo: 'all',
  // The effect depends on all addresses of the network.
  scope: 'design',
  explains: ({ elementId }) => [elementId],
  check(element, { index, managers }) {
    // A virtual IP address outside its subnet is already an error.
    if (!('networkId' in element) || element.type === FloatingAddress.type) return [];
    const network = index.find(Network, element.networkId as string | undefined);
    const subnet = network && parseSubnet(network.cidr);
    if (!subnet) return [];
    return claimTypesOf(index.catalog, element.type)
      .filter(({ namespace }) => namespace === IP_ADDRESSES || namespace === SUBNETS)
      .flatMap((type) => claimsOf(element, type, index))
      .flatMap(({ text, type: { field } }) => {
        const { bits } = parseIp(text) ?? parseSubnet(text) ?? subnet;
        if (bits === subnet.bits) return [];
        const owner = isA(Address, element) ? (index.parentOf(element) ?? element) : element;
        return {
          message: `${owner.name} uses ${VERSIONS[bits]} (${text}), but ${network.name} is an ${VERSIONS[subnet.bits]} network (${network.cidr}).`,
          related: [network.id],
          ...effectOf(element, network, { index, managers }),
          cause: `IP version of ${network.id}`,
          ...(field !== undefined && { field }),
        };
      });
  },
});

/** The element is cut off, unless all addresses agree and only the subnet is wrong. Corosync refuses a link of both versions. */
function effectOf(
  element: ElementBase,
  network: Network,
  { index, managers }: Pick<RuleContext, 'index' | 'managers'>,
): Pick<Violation, 'effect' | 'affected'> {
  if (!isA(Address, element)) return {};
  const others = index
    .by(Address, 'networkId', network.id)
    .filter(({ ip }) => parseIp(ip) && parseIp(ip)?.bits !== parseIp(element.ip)?.bits);
  if (others.length === 0) return { effect: null };
  const affected = managers.flatMap(({ elementId, serverIds, decidesBy }) => {
    const isRing = index
      .referrers(network.id)
      .some((one) => one.element.id === elementId && one.path[0] === 'ringNetworkIds');
    const isMixed = serverIds.includes(element.serverId) && others.some(({ serverId }) => serverIds.includes(serverId));
    return decidesBy === 'votes' && isRing && isMixed ? elementId : [];
  });
  return affected.length > 0 ? { effect: 'prevents-start', affected } : {};
}
