import { isA } from '#core/model/element.ts';
import { editsOf } from '#kinds/contract/editsOf.ts';
import { referenceLine } from '#kinds/contract/line.ts';
import { FenceDevice } from '../model/fenceDevice.ts';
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
  line: (element, key, { index }) =>
    isA(FenceDevice, element)
      ? referenceLine(element, index.get(key), { targetIds: element.targetIds.filter((id) => id !== key) })
      : undefined,
  actions,
  fitCopies,
  hostCells,
});
