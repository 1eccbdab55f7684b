import { firstUnclaimed } from '#core/claims/allocate.ts';
import { inSequence, type Edit } from '#core/edits/edit.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { withSuccessor } from '#core/edits/patchView.ts';
import { unusedName } from '#core/edits/unused.ts';
import { allow, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { MAX_NOTE_LENGTH } from '#core/model/nameLength.ts';
import { slugOf } from '#core/model/slug.ts';
import { SERVER_NAME } from '../../model/claims.ts';
import { directUsersOf, tiersOf } from '../../model/services/dependencies.ts';
import { Box, Service, type BoxIcon, type Site } from '../../model/elements/index.ts';
import { PALETTE_ROLES, presetOf, type Role } from '../../model/presets/servicePresets.ts';
import { addServer } from '../servers/servers.ts';
import { moveArrowEnds } from '../arrows.ts';
import { copyDependency } from './dependencies.ts';
import { NEW_BOXES } from './sketchPalette.ts';

export function addBox(builder: EditBuilder, icon: BoxIcon, siteId?: ElementId): Box {
  const name = unusedName(builder.index.all(Box), NEW_BOXES[icon][0]);
  return builder.add(Box, name, { icon, ...(siteId !== undefined && { siteId }) });
}

export function dropBox(icon: BoxIcon, site: Site | undefined, index: DesignIndex): Verdict {
  const what = icon === 'none' ? 'a box' : NEW_BOXES[icon][0];
  const edit = buildEdit(index.catalog, (builder) => void addBox(builder, icon, site?.id));
  return allow(site ? `Add ${what} in ${site.name}` : `Add ${what}`, edit);
}

/** Replaces a box by a server with its name, place and arrows. If the box has dependencies, a service on the server takes them over. */
export function turnIntoServer(box: Box, index: DesignIndex): Edit {
  return (design, newId) => {
    let serverId = '';
    const replace = buildEdit(index.catalog, (builder) => {
      const server = addServer(builder, { hostName: hostNameFor(box, index), siteId: box.siteId });
      const note = [box.description, box.note].filter(Boolean).join('\n').slice(0, MAX_NOTE_LENGTH);
      builder.patch(server, { name: box.name, frameId: box.frameId, note: note || undefined });
      moveArrowEnds(builder, box.id, (serverId = server.id));
      handOverDependencies(builder, box, serverId);
    });
    return inSequence([
      replace,
      (current) => withSuccessor(current, serverId, box.id),
      buildEdit(index.catalog, (builder) => builder.remove([box.id])),
    ])(design, newId);
  };
}

function hostNameFor({ name }: Box, index: DesignIndex): string {
  const stem = (/[a-z]/i.test(name) && slugOf(name).slice(0, 50).replace(/-+$/, '')) || 'server';
  return firstUnclaimed(index, SERVER_NAME, (at) => (at === 0 ? stem : `${stem}-${at + 1}`));
}

function handOverDependencies(builder: EditBuilder, box: Box, serverId: ElementId): void {
  const [users, tiers] = [directUsersOf(box, builder.index), tiersOf(box, builder.index)];
  if (users.length + tiers.length + (box.callsIds ?? []).length === 0) return;
  const role = roleOf(box);
  const dataPath = presetOf({ role }).dataPath.local;
  const { id } = builder.add(Service, box.name, { serverId, standbyIds: [], role, dataPath });
  const replaced = (ids: readonly ElementId[]): ElementId[] => ids.map((one) => (one === box.id ? id : one));
  for (const toId of box.callsIds ?? []) copyDependency(builder, [box.id, toId], [id, toId]);
  for (const user of users) copyDependency(builder, [user.id, box.id], [user.id, id]);
  for (const tier of tiers) builder.patch(tier, { memberIds: replaced(tier.memberIds) });
}

function roleOf({ name }: Box): Role {
  const words = slugOf(name).split('-');
  const named = PALETTE_ROLES.find((role) => presetOf({ role }).pattern?.test(name) === true || words.includes(role));
  return named ?? 'custom';
}
