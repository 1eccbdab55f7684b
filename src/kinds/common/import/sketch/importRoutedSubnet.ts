import { Address, Network, Subnet } from '#kinds/common/model/elements/network.ts';
import type { SketchNode } from '#import/sketch/sketch.ts';
import type { SketchImport } from './sketchImport.ts';
import { isInSubnet, parseSubnet } from '#core/network/subnet.ts';
import { isA } from '#core/model/element.ts';
import { Server } from '#kinds/common/model/elements/index.ts';
import { cleanText } from '#formats/dot/dotText.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { nextAddress } from '#core/network/addressAllocation.ts';
import { textLines } from './sketchImport.ts';
/** Imports the router with which an export draws a routed subnet, and the addresses behind it. Other nodes are left alone. */
export function importRoutedSubnet(
  node: SketchNode,
  { sketch, builder, elementOf, assign, patch }: SketchImport,
): void {
  const [name = '', cidr = '', link = ''] = node.lines;
  const figures = /^routed(?:, ([1-9]\d{0,8}) Mbit\/s)?(?:, (\d{1,4}) ms)?$/.exec(link);
  if (node.classes[0] !== 'box' || !figures || !parseSubnet(cidr)) return;
  const lines = sketch.edges
    .filter(({ from, to, heads }) => heads === 'none' && (from === node || to === node))
    .map((edge) => ({ edge, end: elementOf(edge.from === node ? edge.to : edge.from) }));
  const networkId = lines.find(({ end }) => isA(Network, end))?.end?.id;
  if (networkId === undefined) return;
  const [locationId, ...others] = new Set(lines.flatMap(({ end }) => (isA(Server, end) ? [end.siteId] : [])));
  const [, speed, roundTrip] = figures;
  assign(
    node,
    builder.add(Subnet, cleanText(name.slice(0, MAX_NAME_LENGTH)), {
      networkId,
      cidr,
      ...(locationId !== undefined && others.length === 0 && { locationId }),
      ...(speed !== undefined && { speed: Number(speed) }),
      ...(roundTrip !== undefined && { roundTrip: Number(roundTrip) }),
    }),
  );
  const used = new Set(builder.all(Address).map(({ ip }) => ip));
  for (const { edge, end } of lines) {
    if (isA(Server, end) || isA(Network, end)) builder.recognized.set(edge.source, undefined);
    if (!isA(Server, end)) continue;
    const known = builder.all(Address).find((one) => one.serverId === end.id && one.networkId === networkId);
    const ip =
      [textLines(edge)[0]?.split(',')[0] ?? '', known?.ip ?? ''].find((text) => isInSubnet(text, cidr)) ??
      nextAddress(cidr, (text) => !used.has(text)) ??
      '';
    used.add(ip);
    if (known) patch<Address>(known.id, () => ({ ip, name: ip }));
    else builder.add(Address, ip, { serverId: end.id, networkId, ip });
  }
}
