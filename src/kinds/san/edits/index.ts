import { inSequence } from '#core/edits/edit.ts';
import { isA } from '#core/model/element.ts';
import { editsOf } from '#kinds/contract/editsOf.ts';
import { elementLine } from '#kinds/contract/line.ts';
import { SanPath } from '../model/elements.ts';
import { actions } from './actions.ts';
import { connectPair, linkAdvice, represents } from './connect.ts';
import { dropMoved, dropNew } from './drop.ts';
import { fitCopies } from './fitCopies.ts';
import { followNewNodes } from './followNewNodes.ts';
import { followTransport } from './followTransport.ts';
import { hostCells } from './hostCells.ts';
import { palette } from './palette.ts';

/** The editor operations for SAN storage: dropping items, connecting elements and menu actions. */
export const edits = editsOf({
  palette,
  dropNew,
  dropMoved,
  connectPair,
  represents,
  linkAdvice,
  settle: (before, after) => inSequence([followTransport(before, after), followNewNodes(before, after)]),
  line: (element) => (isA(SanPath, element) ? elementLine(element) : undefined),
  actions,
  hostCells,
  fitCopies,
});
