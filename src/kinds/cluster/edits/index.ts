import { editsOf } from '#kinds/contract/editsOf.ts';
import { actions } from './actions.ts';
import { connectPair, linkAdvice, represents } from './connect.ts';
import { dropMoved, dropNew } from './drop.ts';
import { fitCopies } from './fitCopies.ts';
import { hostCells } from './hostCells.ts';
import { palette } from './palette.ts';

/** The editor operations for clusters: dropping items, connecting elements and menu actions. */
export const edits = editsOf({
  palette,
  dropNew,
  dropMoved,
  connectPair,
  represents,
  linkAdvice,
  actions,
  fitCopies,
  hostCells,
});
