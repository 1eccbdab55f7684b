import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Action, type Verdict } from '#core/edits/verdict.ts';
import { SEPARATION } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { FailureDomain, Network, Server, Site } from '../../model/elements/index.ts';
import { locationsOf } from '../../model/servers/failureDomains.ts';
import { switchesOf } from '../../model/links/switchesOf.ts';
import { bondLinks, unbondedLinks } from '../networks/bondLinks.ts';
import { locatedPartsOf } from './sites.ts';

type Sort = FailureDomain['sort'];

/** The names of new failure domains. Power feeds get letters, as is customary, and the others get numbers. */
const NEW_NAMES: Readonly<Record<Sort, { readonly label: string; readonly name: (at: number) => string }>> = {
  'power-feed': {
    label: 'power feed',
    name: (at) => `Feed ${String.fromCharCode(65 + (at % 26))}${at < 26 ? '' : at}`,
  },
  switch: { label: 'switch', name: (at) => `Switch ${at + 1}` },
  hypervisor: { label: 'hypervisor', name: (at) => `Hypervisor ${at + 1}` },
  enclosure: { label: 'enclosure', name: (at) => `Enclosure ${at + 1}` },
};

/** An element of any kind that can depend on failure domains. */
export interface DomainDependent extends ElementBase {
  readonly domainIds?: readonly ElementId[] | undefined;
}

/** True if elements of this type have a field for the failure domains that they depend on. */
export function canDependOnDomain(element: ElementBase | undefined, index: DesignIndex): element is DomainDependent {
  return element !== undefined && Object.hasOwn(index.catalog.get(element.type)?.fields ?? {}, 'domainIds');
}

/** True if the palette item is a type of failure domain. */
export function isDomainItem(item: string): item is Sort {
  return Object.hasOwn(NEW_NAMES, item);
}

/** The edit for dropping a new failure domain. On a location it is placed there; a machine or network becomes dependent on it. */
export function dropDomain(sort: Sort, target: ElementBase | undefined, { index }: EditContext): Verdict | undefined {
  const { label } = NEW_NAMES[sort];
  const dependents = (target ? [...new Set([target, ...locatedPartsOf(target, index)])] : []).filter((one) =>
    canDependOnDomain(one, index),
  );
  if (target && dependents.length > 0) {
    return allow(
      `Attach ${target.name} to a new ${label}`,
      buildEdit(index.catalog, (builder) => {
        const domain = addDomain(builder, sort);
        for (const one of dependents) hang(builder, one, domain);
      }),
    );
  }
  if (target && !isA(Site, target)) return undefined;
  return allow(
    target ? `Add a ${label} in ${target.name}` : `Add a ${label}`,
    buildEdit(index.catalog, (builder) => void addDomain(builder, sort, target?.id)),
  );
}

/** The edit for moving a failure domain into or out of a location, or onto an element, which then depends on it. */
export function moveDomain(
  domain: FailureDomain,
  target: ElementBase | undefined,
  context: EditContext,
): Verdict | undefined {
  const { index, containerOf } = context;
  if (target === undefined) {
    const site = index.find(Site, containerOf(domain.id));
    return site && allow(`Remove ${domain.name} from ${site.name}`, settleIn(domain, undefined, index));
  }
  if (canDependOnDomain(target, index)) return addDomainDependency(target, domain, context);
  if (!isA(Site, target)) return undefined;
  if (domain.siteId === target.id) return refuse(`${domain.name} is already in ${target.name}.`);
  return allow(`Move ${domain.name} to ${target.name}`, settleIn(domain, target.id, index));
}

export function addDomainDependency(element: DomainDependent, domain: FailureDomain, { index }: EditContext): Verdict {
  if (element.domainIds?.includes(domain.id) === true) {
    return refuse(`${element.name} already depends on ${domain.name}.`);
  }
  return allow(
    `Attach ${element.name} to ${domain.name}`,
    buildEdit(index.catalog, (builder) => hang(builder, element, domain)),
  );
}

/** The menu actions that attach an element to each failure domain, or detach it. */
export function domainActions(element: ElementBase, context: EditContext, most: number): Action[] {
  const { index } = context;
  if (!canDependOnDomain(element, index)) return [];
  const named = index.all(FailureDomain).filter(({ id }) => element.domainIds?.includes(id));
  const others = index.all(FailureDomain).filter((domain) => !named.includes(domain));
  return [
    ...switchActions(element, index),
    ...others.slice(0, most).flatMap((domain): Action[] => {
      const verdict = addDomainDependency(element, domain, context);
      return verdict.ok ? [{ id: `hang-${domain.id}`, label: verdict.label, edit: verdict.edit }] : [];
    }),
    ...named.map((domain): Action => ({
      id: `unhang-${domain.id}`,
      label: `Detach ${element.name} from ${domain.name}`,
      edit: buildEdit(index.catalog, (builder) => {
        const rest = (element.domainIds ?? []).filter((id) => id !== domain.id);
        builder.patch<DomainDependent>(element, { domainIds: rest.length > 0 ? rest : undefined });
      }),
    })),
  ];
}

/** The menu actions that make a network's switches redundant. A second switch helps only a server with a second port, so they include bonds. */
export function switchActions(network: ElementBase, index: DesignIndex): Action[] {
  if (!isA(Network, network)) return [];
  const [first, second] = switchesOf(network, index);
  if (second) return [];
  const edit = buildEdit(index.catalog, (builder) => {
    const added = Array.from({ length: first ? 1 : 2 }, () => addDomain(builder, 'switch', first?.siteId).id);
    builder.patch(network, { domainIds: [...(network.domainIds ?? []), ...added] });
    bondLinks(builder, network);
  });
  const bonds = unbondedLinks(network, index).length > 0 ? ' and bonds' : '';
  return [{ id: 'add-switches', label: `Add ${first ? 'a second switch' : 'two redundant switches'}${bonds}`, edit }];
}

/** Adds a domain of the same type in the same location, and attaches the elements to it. */
export function addRedundantDomain(
  builder: EditBuilder,
  domain: FailureDomain,
  elements: readonly DomainDependent[],
): void {
  const added = addDomain(builder, domain.sort, domain.siteId);
  for (const element of elements) hang(builder, element, added);
}

/** Puts a new server in its own site or rack, if its peers are in separate sites or racks. */
export function putInOwnSite(builder: EditBuilder, serverId: ElementId, peerIds: readonly ElementId[]): void {
  const { index } = builder;
  const places = peerIds.flatMap((id) => index.find(Server, id) ?? []).map((peer) => locationsOf(peer, index));
  const common = places[0]?.find((place) => places.every((around) => around.includes(place)));
  const largest = places[0]?.at(common ? places[0].indexOf(common) - 1 : -1);
  const isTogether = common !== undefined && places[0]?.[0] === common;
  const server = index.find(Server, serverId);
  if (!server || !largest) return;
  const location = common && { siteId: common.id };
  const site = isTogether
    ? common
    : builder.add(Site, `${SEPARATION[largest.scale]} of ${server.name}`, { scale: largest.scale, ...location });
  builder.patch(server, { siteId: site.id });
}

function hang(builder: EditBuilder, element: DomainDependent, domain: FailureDomain): void {
  builder.patch<DomainDependent>(element, { domainIds: [...(element.domainIds ?? []), domain.id] });
}

function settleIn(
  domain: FailureDomain,
  siteId: ElementId | undefined,
  index: DesignIndex,
): ReturnType<typeof buildEdit> {
  return buildEdit(index.catalog, (builder) => builder.patch<FailureDomain>(domain, { siteId }));
}

export function addDomain(builder: EditBuilder, sort: Sort, siteId?: ElementId): FailureDomain {
  const taken = new Set(builder.index.all(FailureDomain).map(({ name }) => name));
  let at = 0;
  while (taken.has(NEW_NAMES[sort].name(at))) at += 1;
  return builder.add(FailureDomain, NEW_NAMES[sort].name(at), { sort, ...(siteId === undefined ? {} : { siteId }) });
}
