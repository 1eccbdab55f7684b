import { firstUnclaimed } from '#core/claims/allocate.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { Server, Site, dropSharedStorage, mountOnAnyServer } from '#kinds/common/index.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { LUN_NUMBER } from '../model/claims.ts';
import { Lun, SanArray, SanSwitch } from '../model/elements.ts';
import { addArray, addController, addLun, addSwitch } from './arrays.ts';
import { serversOf, usualTransport } from './fabrics.ts';
import { addPaths, mountLun } from './mapping.ts';

/** Decides what dropping a new palette item on `target` does: the resulting edit, or the reason why it is refused. */
export function dropNew(item: string, target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  const site = isA(Site, target) ? target : undefined;
  const where = site ? ` in ${site.name}` : '';
  switch (item) {
    case 'san-array':
      if (target && !site) return undefined;
      return allow(
        `Add a SAN array${where}`,
        buildEdit(index.catalog, (builder) => addArray(builder, site?.id)),
      );
    case 'san-switch':
      if (target && !site) return undefined;
      return allow(
        `Add a SAN switch${where}`,
        buildEdit(index.catalog, (builder) => addSwitch(builder, usualTransport(index), site?.id)),
      );
    case 'lun':
      return dropLun(target, context);
    case 'san-controller':
      return dropController(target, { index });
    case 'mount':
      return isA(Lun, target) ? mountOnAnyServer(target, index.all(Server), context) : undefined;
    default:
      return undefined;
  }
}

function dropLun(array: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  if (!isA(SanArray, array))
    return dropSharedStorage(
      { storage: ['lun', 'a LUN'], device: ['san-array', 'a SAN array'], devices: index.all(SanArray) },
      array,
      context,
    );
  return allow(
    `Add a LUN to ${array.name}`,
    buildEdit(index.catalog, (builder) => {
      addLun(builder, array.id);
    }),
  );
}

function dropController(target: ElementBase | undefined, { index }: Pick<EditContext, 'index'>): Verdict | undefined {
  if (!target) return refuse('A controller must belong to a SAN array. Drop it onto an array.');
  if (!isA(SanArray, target)) return undefined;
  return allow(
    `Add a controller to ${target.name}`,
    buildEdit(index.catalog, (builder) => {
      addController(builder, target);
      for (const serverId of serversOf(index, target)) addPaths(builder, target, serverId);
    }),
  );
}

/** The edit for dropping an existing element. A LUN that is dropped on a server is mounted there. */
export function dropMoved(
  moved: ElementBase,
  target: ElementBase | undefined,
  context: EditContext,
): Verdict | undefined {
  const { index } = context;
  if (isA(Lun, moved) && isA(Server, target)) return mountLun(moved, target, index);
  if (isA(Server, moved) && isA(Lun, target)) return mountLun(target, moved, index);
  if (isA(Lun, moved) && isA(SanArray, target)) return moveLun(moved, target, context);
  if (isA(Lun, moved) && !target)
    return refuse(
      'A LUN must belong to a SAN array. Drop it onto another array to move it, or onto a server to mount it.',
    );
  if (!isA(SanArray, moved) && !isA(SanSwitch, moved)) return undefined;
  if (isA(Site, target) && moved.siteId !== target.id) {
    return allow(
      `Move ${moved.name} to ${target.name}`,
      buildEdit(index.catalog, (builder) => builder.patch<SanArray | SanSwitch>(moved, { siteId: target.id })),
    );
  }
  const site = target ? undefined : index.find(Site, moved.siteId);
  return (
    site &&
    allow(
      `Remove ${moved.name} from ${site.name}`,
      buildEdit(index.catalog, (builder) => builder.patch<SanArray | SanSwitch>(moved, { siteId: undefined })),
    )
  );
}

function moveLun(lun: Lun, array: SanArray, { index }: EditContext): Verdict {
  if (lun.arrayId === array.id) return refuse(`${lun.name} already belongs to ${array.name}.`);
  return allow(
    `Move ${lun.name} to ${array.name}`,
    buildEdit(index.catalog, (builder) => {
      builder.patch(lun, {
        arrayId: array.id,
        number: firstUnclaimed(builder.index, { ...LUN_NUMBER, scopes: [array.id] }, (at) =>
          at === 0 ? lun.number : at - 1,
        ),
      });
    }),
  );
}
