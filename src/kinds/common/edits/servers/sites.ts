import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { firstFree } from '#core/edits/unused.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import { containerMembers } from '#core/model/containerMembers.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { Frame, Site } from '../../model/elements/index.ts';

/** An element of any kind that has a location. */
export interface Located extends ElementBase {
  readonly siteId?: ElementId | undefined;
}

/** What an element puts into a location: itself, the members of a cluster, pool or tier, or a frame with its contents. */
export function locatedPartsOf(element: ElementBase, index: DesignIndex): readonly Located[] {
  const all = new Set([element]);
  // The loop also visits the elements that it adds.
  for (const one of all) {
    for (const id of containerMembers(index).get(one.id) ?? []) all.add(index.get(id) ?? one);
    if (isA(Frame, one)) for (const inner of index.referrers(one.id)) all.add(inner.element);
  }
  return [...all].filter(({ type }) => index.catalog.get(type)?.parents.includes('siteId'));
}

/** Moves the members of a cluster or pool into a location. Undefined for an element without members. */
export function moveMembersTo(group: ElementBase, site: Site, index: DesignIndex): Verdict | undefined {
  const members = locatedPartsOf(group, index).filter((part) => part !== group);
  if (members.length === 0) return undefined;
  const outside = members.filter(({ id }) => !ancestorsOf(index, id).includes(site));
  if (outside.length === 0) return refuse(`The servers of ${group.name} are already in ${site.name}.`);
  return allow(
    `Move the servers of ${group.name} to ${site.name}`,
    buildEdit(index.catalog, (builder) => {
      for (const member of outside) builder.patch<Located>(member, { siteId: site.id });
    }),
  );
}

export function addSite(builder: EditBuilder, scale: Site['scale'], siteId: ElementId | undefined): Site {
  const names = builder.index.all(Site).map(({ name }) => name);
  const name = firstFree(names, (at) => `${scale}-${at + 1}`);
  return builder.add(Site, name, { scale, ...(siteId !== undefined && { siteId }) });
}

/** Puts elements into a new site or rack. The new location goes beside their current one if that is of the same scale or smaller. */
export function surroundWithSite(item: 'site' | 'rack', elements: readonly Located[], index: DesignIndex): Verdict {
  const current = index.find(Site, elements[0]?.siteId);
  const aroundId = item === 'site' ? undefined : current?.scale === 'rack' ? current.siteId : current?.id;
  return allow(
    `Put ${formatNames(elements)} into a new ${item}`,
    buildEdit(index.catalog, (builder) => {
      const { id: siteId } = addSite(builder, item, aroundId);
      for (const element of elements) builder.patch<Located>(element, { siteId });
    }),
  );
}
