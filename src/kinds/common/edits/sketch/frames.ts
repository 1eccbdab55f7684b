import { inSequence, patchElement, type Edit } from '#core/edits/edit.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { withArrangementOf } from '#core/edits/patchView.ts';
import { unusedName } from '#core/edits/unused.ts';
import { allow, mapEdit, refuse, type Verdict } from '#core/edits/verdict.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import { containerMembers } from '#core/model/containerMembers.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { laterStep } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { Frame, Site, Tier } from '../../model/elements/index.ts';
import { locatedPartsOf, type Located } from '../servers/sites.ts';

/** The element and its containers, innermost first. */
function chainOf(element: ElementBase, { index, containerOf }: EditContext): ElementBase[] {
  const chain = [];
  for (let at: ElementBase | undefined = element; at; at = index.get(containerOf(at.id))) chain.push(at);
  return chain;
}

/** What a frame takes of an element: the element with the server, cluster or device that it is part of. Undefined for a network or a relation. */
function wholeOf(element: ElementBase, context: EditContext): ElementBase | undefined {
  const chain = chainOf(element, context);
  const whole = chain.find((_one, at) => !chain[at + 1] || isA(Site, chain[at + 1]) || isA(Frame, chain[at + 1]));
  const form = whole && context.index.catalog.get(whole.type)?.boxOf(whole)?.form;
  return form === 'container' || form === 'leaf' ? whole : undefined;
}

/** Adds an empty frame to the background, a location or a frame. Dropped on anything else, the frame surrounds it. */
export function dropFrame(target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  const add = (builder: EditBuilder, around: ElementBase | undefined): Frame => {
    const frame = builder.add(Frame, unusedName(index.all(Frame), 'Frame'), {});
    const siteId = isA(Frame, around) ? around.siteId : around?.id;
    builder.patch(frame, { siteId, frameId: isA(Frame, around) ? around.id : undefined });
    return frame;
  };
  if (!target || isA(Site, target) || isA(Frame, target)) {
    const edit = buildEdit(index.catalog, (builder) => void add(builder, target));
    return allow(target ? `Add a frame in ${target.name}` : 'Add a frame', edit);
  }
  const whole = wholeOf(target, context);
  if (!whole) return undefined;
  return allow(`Put ${whole.name} into a new frame`, (design, newId) => {
    let frameId = '';
    const framed = buildEdit(index.catalog, (builder) => {
      frameId = add(builder, index.get(context.containerOf(whole.id))).id;
      builder.patch(whole, { frameId });
    })(design, newId);
    return withArrangementOf(framed, frameId, whole.id);
  });
}

/** A frame takes whatever its location or the background takes, and surrounds the result. */
export function dropIntoFrame(item: string, frame: Frame, context: EditContext): Verdict | undefined {
  const inSite = frame.siteId === undefined ? undefined : context.drop({ new: item }, frame.siteId);
  const verdict = inSite?.ok === true ? inSite : context.drop({ new: item }, undefined);
  if (!verdict.ok || item === 'network') return undefined;
  const framed = mapEdit(verdict, (edit) => (design, newId) => {
    const next = edit(design, newId);
    const later = context.at(next);
    const added = later.index.elements.filter((one) => !design.elements[one.id] && wholeOf(one, later) === one);
    return added.reduce((current, { id }) => patchElement(current, id, { frameId: frame.id }), next);
  });
  return framed.ok ? { ...framed, label: `${verdict.label.replace(/ in .*$/, '')} in ${frame.name}` } : framed;
}

/** Moves an element into a frame. A member of a cluster takes the cluster along, unless that is in the frame already. */
export function moveIntoFrame(moved: ElementBase, frame: Frame, context: EditContext): Verdict | undefined {
  const { index } = context;
  const whole = wholeOf(moved, context);
  if (!whole || (whole !== moved && !containerMembers(index).has(context.containerOf(moved.id) ?? '')))
    return undefined;
  if (chainOf(frame, context).includes(whole)) return refuse(`${frame.name} is inside ${whole.name}.`);
  const put = (element: ElementBase): Edit =>
    buildEdit(index.catalog, (builder) => {
      builder.patch(element, { frameId: frame.id });
      const site = index.find(Site, frame.siteId);
      if (site) locateIn(builder, element, site);
    });
  if (whole !== moved && chainOf(whole, context).includes(frame))
    return mapEdit(context.drop({ move: moved.id }, undefined), (leave) => inSequence([leave, put(moved)]));
  if (whole.frameId === frame.id) return refuse(`${whole.name} is already in ${frame.name}.`);
  return allow(`Move ${whole.name} to ${frame.name}`, put(whole));
}

function locateIn(builder: EditBuilder, element: ElementBase, site: Site): void {
  const { index } = builder;
  const aroundSite = ancestorsOf(index, site.id);
  for (const part of locatedPartsOf(element, index)) {
    if (!ancestorsOf(index, part.id).includes(site) && !aroundSite.includes(part))
      builder.patch<Located>(part, { siteId: site.id });
  }
}

/** Moves a frame, or an element out of its frame, to a location or to the background. Undefined for other moves. */
export function moveToPlace(moved: ElementBase, site: Site | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  const home = index.get(context.containerOf(moved.id));
  if (!isA(Frame, home) && !isA(Frame, moved)) return undefined;
  if (site && chainOf(site, context).includes(moved)) return refuse(`${site.name} is inside ${moved.name}.`);
  if (home === site) return site && refuse(`${moved.name} is already in ${site.name}.`);
  const leftId = isA(Frame, home) ? home.siteId : home?.id;
  return allow(
    site ? `Move ${moved.name} to ${site.name}` : `Remove ${moved.name} from ${home?.name ?? ''}`,
    inSequence([
      buildEdit(index.catalog, (builder) => {
        builder.patch(moved, { frameId: undefined });
        for (const part of locatedPartsOf(moved, index))
          if (leftId !== undefined && part.siteId === leftId) builder.patch<Located>(part, { siteId: undefined });
        if (site && isA(Frame, moved)) locateIn(builder, moved, site);
      }),
      laterStep(context, (later) => (site && !isA(Frame, moved) ? later.drop({ move: moved.id }, site.id) : undefined)),
    ]),
  );
}

/** Before frames, clusters or tiers are deleted, their contents move to the frame around them. */
export function keepInOuterFrames(ids: ReadonlySet<ElementId>, context: EditContext): Edit {
  const { index } = context;
  return buildEdit(index.catalog, (builder) => {
    for (const element of index.all(Frame).length === 0 ? [] : index.elements) {
      const [, home, ...around] = chainOf(element, context);
      const isKept =
        isA(Frame, home) ||
        containerMembers(index)
          .get(home?.id ?? '')
          ?.includes(element.id);
      const outer = around.find((one) => isA(Frame, one) && !ids.has(one.id));
      if (home && ids.has(home.id) && isKept && outer) builder.patch(element, { frameId: outer.id });
    }
  });
}

/** A member is drawn in its cluster, pool or tier, so the first member passes its frame on to that container. A tier that no longer surrounds its members passes it back. */
export function passFramesOn(before: DesignIndex, after: DesignIndex): Edit {
  return buildEdit(after.catalog, (builder) => {
    if (after.all(Frame).length === 0) return;
    for (const tier of after.all(Tier).filter(({ id, frameId }) => frameId && !containerMembers(after).has(id))) {
      const formerIds = containerMembers(before).get(tier.id) ?? [];
      for (const former of formerIds.flatMap((id) => after.get(id) ?? []))
        builder.patch(former, { frameId: former.frameId ?? tier.frameId });
      if (formerIds.length > 0 && tier.memberIds.length > 0) builder.patch(tier, { frameId: undefined });
    }
    for (const [ownerId, memberIds] of containerMembers(after)) {
      const known = containerMembers(before).get(ownerId) ?? [];
      const framed = memberIds
        .flatMap((id) => (known.includes(id) ? [] : (after.get(id) ?? [])))
        .filter((one) => one.frameId);
      const owner = after.get(ownerId);
      if (owner && framed[0] && known.length === 0 && owner.frameId === undefined)
        builder.patch(owner, { frameId: framed[0].frameId });
      for (const member of framed) builder.patch(member, { frameId: undefined });
    }
  });
}
