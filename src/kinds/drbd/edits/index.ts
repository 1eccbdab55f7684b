import { isA } from '#core/model/element.ts';
import { editsOf } from '#kinds/contract/editsOf.ts';
import { elementLine } from '#kinds/contract/line.ts';
import { RemoteCopy, Replica, Resource } from '../model/elements.ts';
import { actions } from './actions.ts';
import { connectPair, linkAdvice, represents } from './connect.ts';
import { dropMoved, dropNew } from './drop.ts';
import { fitCopies } from './fitCopies.ts';
import { palette } from './palette.ts';
import { promoteSurvivors } from './roles.ts';
import { settle } from './settle.ts';

/** The editor operations for DRBD: dropping items, connecting elements and menu actions. */
export const edits = editsOf({
  palette,
  dropNew,
  dropMoved,
  connectPair,
  represents,
  linkAdvice,
  beforeRemoval: promoteSurvivors,
  line: (element) =>
    isA(Replica, element) || isA(Resource, element) || isA(RemoteCopy, element) ? elementLine(element) : undefined,
  actions,
  settle,
  fitCopies,
});
