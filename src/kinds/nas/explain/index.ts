import { isA } from '#core/model/element.ts';
import { isKnown, type Explanation, type KindExplainer } from '#kinds/contract/kindExplainer.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { clientsOf, otherClientsOf } from '../model/clientsOf.ts';
import { Export, Filer } from '../model/elements.ts';
import { nfsHosts } from '../model/nfsHosts.ts';

export const explainer: KindExplainer = ({ index }, names) =>
  nfsHosts(index).map((host): Explanation => {
    const own = isA(Filer, host)
      ? `This NAS filer ${!isKnown(host, 'heads') ? 'serves files' : host.heads === 'pair' ? 'has two heads (controllers), and serves files' : 'has one head (controller), and serves files'} over NFS.`
      : `This NFS server runs wherever ${names(host.mountId)} is mounted.`;
    const exports = index.by(Export, 'filerId', host.id).flatMap((served) => {
      const clientIds = clientsOf(served, index).map(({ id }) => id);
      const clients = joinNames([...clientIds.map((id) => names(id)), ...otherClientsOf(served, index)]);
      return [
        isKnown(served, 'clientIds') && clients === ''
          ? `${names(served.id)} has no clients yet.`
          : `It exports ${names(served.id)}${clients && ` to ${clients}`}.`,
        isKnown(served, 'commit') && served.commit === 'async' && 'Writes to it are confirmed before they are on disk.',
      ];
    });
    return {
      topic: 'data',
      element: host,
      ...(isA(Filer, host) && { storage: 'a NAS filer' }),
      sentences: [own, ...exports, exports.length > 0 && 'NFS lets several clients write at the same time.'],
    };
  });
