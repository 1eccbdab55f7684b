import type { ElementBase } from '#core/model/element.ts';
import type { ServingStorage } from '../../model/storage/externalClients.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import type { Verdict } from '#core/edits/verdict.ts';
import { isA } from '#core/model/element.ts';
import { Box } from '../../model/elements/index.ts';
import { canServeExternalClients } from '../../model/storage/externalClients.ts';
import { choiceOf, allow } from '#core/edits/verdict.ts';
import { patchElement } from '#core/edits/edit.ts';
import { drawArrow } from '../arrows.ts';

/** A line from a box to an export or a GlusterFS volume can make the box a client. */
export function linkClientBox(box: ElementBase, storage: ServingStorage, { index }: EditContext): Verdict | undefined {
  if (!isA(Box, box) || !canServeExternalClients(storage, index) || storage.clientBoxIds?.includes(box.id))
    return undefined;
  const clientBoxIds = [...(storage.clientBoxIds ?? []), box.id];
  const client = allow(`Add ${box.name} as a client of ${storage.name}`, (design) =>
    patchElement(design, storage.id, { clientBoxIds }),
  );
  return choiceOf([drawArrow(box, storage, index), { ...client, isLine: true }]);
}
