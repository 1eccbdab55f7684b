import type { ElementBase } from '#core/model/element.ts';
import { elementsByKey } from '#core/rules/elementsByKey.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Server } from '#kinds/common/index.ts';
import { Filer, NfsServer } from '../../model/elements.ts';
import type { NfsHost } from '../../model/nfsHosts.ts';

export const rule = defineRule<NfsHost>({
  id: 'nas/host-name-taken',
  title: 'NFS server hostname already in use',
  severity: 'error',
  remedy: 'Assign a unique hostname to the NFS server.',
  sources: [{ title: 'hostname(7)' }],
  field: 'hostName',
  appliesTo: [Filer, NfsServer],
  originFields: ['filer.hostName', 'nfs-server.hostName'],
  scope: 'design',
  check(host, { index }) {
    const key = host.hostName.toLowerCase();
    const others = [filersByName, ownByName, serversByName]
      .flatMap((byHostName): readonly ElementBase[] => (byHostName(index).get(key) ?? []).slice(0, MAX_NAMED + 1))
      .filter(({ id }) => id !== host.id);
    if (key === '' || others.length === 0) return [];
    return [
      {
        message: `${host.name} has the hostname ${host.hostName}, which is also used by ${formatNames(others)}.`,
        related: others.map(({ id }) => id),
      },
    ];
  },
});

/** The maximum number of elements named per type. It keeps the check linear when all machines share one name. */
const MAX_NAMED = 8;

const nameOf = ({ hostName }: { readonly hostName: string }): string[] => [hostName.toLowerCase()];

const filersByName = elementsByKey(Filer, nameOf);

const ownByName = elementsByKey(NfsServer, nameOf);

const serversByName = elementsByKey(Server, nameOf);
