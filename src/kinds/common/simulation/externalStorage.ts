import type { ElementId } from '#core/model/element.ts';
import { placeholderFields } from '#core/model/unknownFields.ts';
import type { Offer } from '#core/storage/offer.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { Mount } from '../model/elements/index.ts';

const EXTERNAL: Offer = { medium: 'file', access: 'read-write', concurrent: true };

/** True for an imported mount whose source is not in the design, such as CIFS or CephFS. */
export function isExternal(mount: Mount): boolean {
  return placeholderFields(mount).includes('sourceId');
}

/** The access that a server has to the source of a mount. External storage is assumed to work. */
export function sourceOffer(mount: Mount, serverId: ElementId, { offerOf }: Pick<ViewContext, 'offerOf'>): Offer {
  return isExternal(mount) ? EXTERNAL : offerOf(mount.sourceId, serverId);
}

/** True for external storage that a line of fstab or of `mount` gave. Generated files leave such a mount alone. */
export function isExternalAtBoot(mount: Mount): boolean {
  return isExternal(mount) && (mount.imported?.isUnmanaged ?? LINE_OF_EXTERNAL_MOUNT.test(mount.imported?.text ?? ''));
}

/** Earlier releases kept only the source line. */
const LINE_OF_EXTERNAL_MOUNT = /^(?!\/dev\/drbd)\S+ (?:on )?\//;
