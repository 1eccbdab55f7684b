import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { FailureDomain, Site } from '../elements/index.ts';

/** The size order of location types, which determines what can contain what. */
export const LOCATION_RANK: Readonly<Record<Site['scale'], number>> = { rack: 0, room: 1, site: 2 };

/** A single failure that affects several elements: the location or failure domain that fails, and those elements. */
export interface SharedFailure {
  readonly domain: Site | FailureDomain;
  /** The elements that share the failure domain: at least two, in their given order. */
  readonly elements: readonly ElementBase[];
}

/** The fields in which an element specifies its location and failure domains. */
interface Placed extends ElementBase {
  readonly siteId?: ElementId | undefined;
  readonly domainIds?: readonly ElementId[] | undefined;
}

/** The locations that contain an element, smallest first. A location does not contain itself. */
export function locationsOf(element: ElementBase, index: DesignIndex): readonly Site[] {
  const places: Site[] = [];
  let place = index.find(Site, (element as Placed).siteId);
  // A rule reports locations that contain each other. This code only has to terminate.
  while (place && !places.includes(place)) {
    places.push(place);
    place = index.find(Site, place.siteId);
  }
  return places;
}

/** The element's rack, room or site, according to the design's failure domain level. Undefined if it is not specified. */
export function placeOf(element: ElementBase, index: DesignIndex): Site | undefined {
  return locationsOf(element, index).find(({ scale }) => scale === index.design.separation);
}

/**
 * The power feeds, switches, hypervisors and enclosures that an element cannot work without. Two feeds are redundant, so neither
 * is included.
 */
export function nonRedundantDomains(element: ElementBase, index: DesignIndex): readonly FailureDomain[] {
  const domains = domainsOf(element, index);
  return domains.filter(({ sort }) => domains.filter((other) => other.sort === sort).length === 1);
}

/**
 * The single failures that take an element down and that the design must survive: a non-redundant failure domain, its location, or a location with
 * all its power feeds. Its location is the largest at or below the design's failure domain level. If it has only larger locations, the smallest is
 * used: an element alone in its room is also alone in its rack.
 */
export function domainsToSurvive(element: ElementBase, index: DesignIndex): readonly (Site | FailureDomain)[] {
  const smallest = largestPlaceOf(element, index) ? undefined : locationsOf(element, index)[0];
  return [...(smallest ? [smallest] : []), ...failureCausesOf(element, index)];
}

/** The elements that depend on the failure domain, in the design's element order and without duplicates. */
export function dependentsOf(domain: FailureDomain, index: DesignIndex): readonly ElementBase[] {
  const users = index.referrers(domain.id).filter(({ path }) => path[0] === 'domainIds');
  return [...new Set(users.map(({ element }) => element))];
}

/**
 * The single failures that take down two or more of the elements: a shared location at or below the design's failure domain
 * level, or a shared non-redundant failure domain. A location also takes down an element elsewhere if it holds all of that
 * element's failure domains of one type, such as its power feeds.
 */
export function sharedFailures(elements: readonly ElementBase[], index: DesignIndex): readonly SharedFailure[] {
  const takes = new Map<Site | FailureDomain, ElementBase[]>();
  for (const element of new Set(elements)) {
    for (const domain of failureCausesOf(element, index)) {
      const taken = takes.get(domain);
      if (taken) taken.push(element);
      else takes.set(domain, [element]);
    }
  }
  return [...takes].flatMap(([domain, taken]) => (taken.length > 1 ? [{ domain, elements: taken }] : []));
}

/** The locations and failure domains whose failure alone takes the element down. */
function failureCausesOf(element: ElementBase, index: DesignIndex): ReadonlySet<Site | FailureDomain> {
  const domains = domainsOf(element, index);
  const places = domains.flatMap((domain) => {
    const place = largestPlaceOf(domain, index);
    const alike = domains.filter(({ sort }) => sort === domain.sort);
    return place && alike.every((other) => locationsOf(other, index).includes(place)) ? [place] : [];
  });
  const own = largestPlaceOf(element, index);
  return new Set([...(own ? [own] : []), ...nonRedundantDomains(element, index), ...places]);
}

/** The location at the design's failure domain level, or else the largest below it. Elements that share a rack also share its room. */
function largestPlaceOf(element: ElementBase, index: DesignIndex): Site | undefined {
  const most = LOCATION_RANK[index.design.separation];
  return locationsOf(element, index)
    .filter(({ scale }) => LOCATION_RANK[scale] <= most)
    .at(-1);
}

function domainsOf(element: ElementBase, index: DesignIndex): readonly FailureDomain[] {
  return [...new Set((element as Placed).domainIds ?? [])].flatMap((id) => index.find(FailureDomain, id) ?? []);
}

/** The site in which a server or device is, directly or in a room or rack. */
export function siteOf(id: ElementId, index: DesignIndex): Site | undefined {
  const element = index.get(id);
  return element && locationsOf(element, index).find(({ scale }) => scale === 'site');
}
