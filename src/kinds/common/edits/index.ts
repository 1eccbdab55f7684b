import { inSequence, patchElement, type Edit } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { editsOf } from '#kinds/contract/editsOf.ts';
import type { GroupedState } from '#kinds/contract/kind.ts';
import { Mount, type Service } from '../model/elements/index.ts';
import { actions } from './actions.ts';
import { connectPair, linkAdvice, represents } from './connect.ts';
import { connectSketch } from './sketch/connectSketch.ts';
import { dropMoved } from './dropMoved.ts';
import { dropNew } from './dropNew.ts';
import { dropMovedSketch, dropNewSketch } from './sketch/dropSketch.ts';
import { fitCopies } from './services/fitCopies.ts';
import { followFailover } from './services/followFailover.ts';
import { followMounts } from './storage/followMounts.ts';
import { followServerNames } from './followServerNames.ts';
import { followSubnets } from './networks/followSubnets.ts';
import { keepInOuterFrames, passFramesOn } from './sketch/frames.ts';
import { followInstanceNames } from './sketch/growTier.ts';
import { handOver } from './storage/handOver.ts';
import { hostCells } from './hostTable/hostCells.ts';
import { keepRawVolumes } from './storage/keepRawVolumes.ts';
import { line } from './sketch/line.ts';
import { servicesOf } from './storage/mounts.ts';
import { palette } from './palette.ts';
import { sketchActions } from './sketch/sketchActions.ts';
import { sketchPalette } from './sketch/sketchPalette.ts';
import { dissolveTiers } from './sketch/tiers.ts';
import { linkClientBox } from './sketch/linkClientBox.ts';
import { withStandbyChoice } from './standbyLinks.ts';
import { followLocations } from './networks/routedSubnets.ts';

/** The editor operations for servers, networks and mounts: dropping items, connecting elements and menu actions. */
export const edits = editsOf({
  palette: [...palette, ...sketchPalette],
  dropNew: (...drop) => dropNewSketch(...drop) ?? dropNew(...drop),
  dropMoved: (...drop) => dropMovedSketch(...drop) ?? dropMoved(...drop),
  connectPair: (...link) =>
    linkClientBox(...link) ?? withStandbyChoice(connectSketch(...link) ?? connectPair(...link), ...link),
  actions: (element, context) => [...sketchActions(element, context), ...actions(element, context)],
  settle,
  represents,
  linkAdvice,
  beforeRemoval: (ids, context) =>
    inSequence([keepInOuterFrames(ids, context), dissolveTiers(ids, context.index), handOver(ids, context)]),
  line,
  fitCopies,
  hostCells,
});

/** Applies follow-up edits after a mount's server or path, a subnet, the raw volumes or the possible standbys have changed. */
function settle(before: GroupedState, after: GroupedState): Edit {
  return inSequence([
    ...[
      followPreferredServers,
      followMounts,
      followSubnets,
      followLocations,
      keepRawVolumes,
      passFramesOn,
      followInstanceNames,
      followServerNames,
    ].map((follow) => follow(before.index, after.index)),
    followFailover(before, after),
  ]);
}

/** When a mount's server field changes, its services move along, and the old server replaces the new one as a standby. */
function followPreferredServers(before: DesignIndex, after: DesignIndex): Edit {
  const moves = after.all(Mount).flatMap((mount) => {
    const old = before.find(Mount, mount.id);
    return old === undefined || old.serverId === mount.serverId ? [] : [{ old, mount }];
  });
  return (design) =>
    moves.reduce((current, { old, mount }) => {
      const { serverId } = mount;
      const stayed = servicesOf(before, old).filter((service) => after.get(service.id) === service);
      return [mount, ...stayed].reduce(
        (now: Design, one: Mount | Service) =>
          patchElement(now, one.id, { serverId, standbyIds: swapped(one.standbyIds, serverId, old.serverId) }),
        current,
      );
    }, design);
}

function swapped(standbyIds: readonly ElementId[], home: ElementId, old: ElementId): readonly ElementId[] {
  return standbyIds.map((id) => (id === home ? old : id));
}
