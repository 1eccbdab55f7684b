import { agree, isKnown, type Explanation, type KindExplainer } from '#kinds/contract/kindExplainer.ts';
import { isFencingDisk, Server } from '#kinds/common/index.ts';
import { isAssumed } from '#core/model/unknownFields.ts';
import { designedPaths } from '../model/designedPaths.ts';
import { Lun, SanArray, SanController } from '../model/elements.ts';
import { initiatorsOf } from '../model/sanPaths.ts';

export const explainer: KindExplainer = (view, names) =>
  view.index.all(SanArray).map((array): Explanation => {
    const { index } = view;
    const luns = index.by(Lun, 'arrayId', array.id);
    const fencing = luns.filter(({ id }) => isFencingDisk(id, view.paths));
    const serverIds = [...new Set(luns.flatMap((lun) => initiatorsOf(index, lun).map(({ serverId }) => serverId)))];
    const paths = new Set(
      serverIds.flatMap((id) => index.find(Server, id) ?? []).map((server) => designedPaths(array, server, index)),
    );
    const [fewest, most] = [Math.min(...paths), Math.max(...paths)];
    const controllers = index.by(SanController, 'arrayId', array.id);
    const isShown = ![array, ...controllers].some((one) => isAssumed(one, index.design));
    const over = isKnown(array, 'transport') ? ` over ${array.transport === 'fc' ? 'Fibre Channel' : 'iSCSI'}` : '';
    return {
      topic: 'data',
      element: array,
      ...(luns.length > fencing.length && { storage: 'a SAN array' }),
      sentences: [
        serverIds.length === 0
          ? 'No server uses this SAN array.'
          : `This SAN array provides ${names(luns.map(({ id }) => id))} to ${names(serverIds)}${over}.`,
        fencing.length > 0 &&
          `${names(fencing.map(({ id }) => id))} ${agree(fencing, 'is a disk', 'are disks')} for fencing, without any data.`,
        isShown &&
          serverIds.length > 0 &&
          `Each server has ${fewest === most ? most : `${fewest} to ${most}`} ${most === 1 ? 'path' : 'paths'} to it.`,
        isShown &&
          (array.replication === undefined || array.replication === 'none'
            ? 'The design specifies no replication of the array.'
            : `The design states that the array is replicated ${array.replication}hronously.`),
      ],
    };
  });
