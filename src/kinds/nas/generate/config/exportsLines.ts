import type { ConfigLine } from '#bundle/files/configFragment.ts';
import { requireGrammar } from '#bundle/files/configProblem.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { quoteExports } from '#formats/exports/quoteExports.ts';
import { clientsOf } from '../../model/clientsOf.ts';
import { Export, type Filer } from '../../model/elements.ts';
import { exportOptions } from '../../model/exportOptions.ts';
import { externalClientsOf } from '#kinds/common/index.ts';

/**
 * The exports(5) lines of a filer. Clients are listed by name, never as `*`, and without a space before the
 * parenthesis, which would export to everyone. `fsid` is explicit, so that both controllers of a pair use the same file
 * handles. An export without clients has no line.
 *
 * @throws ConfigProblem for a relative path or an invalid hostname.
 */
export function exportsLines(filer: Filer, index: DesignIndex): readonly ConfigLine[] {
  return index.by(Export, 'filerId', filer.id).flatMap((served) => exportLine(served, index));
}

function exportLine(served: Export, index: DesignIndex): ConfigLine[] {
  requireGrammar(served.path, isAbsolute, { elementId: served.id, field: 'path' });
  const clients = clientsOf(served, index);

  const options = [...exportOptions(served), `fsid=${served.fsid}`].join(',');
  const hosts = clients.map(({ id, hostName }) =>
    requireGrammar(hostName, isHostName, { elementId: id, field: 'hostName' }),
  );
  const list = [...new Set([...hosts, ...externalClientsOf(served, index)])].map((client) => `${client}(${options})`);
  if (list.length === 0) return [];
  const text = `${quoteExports(served.path)} ${list.join(' ')}`;
  return [{ text, elementIds: [served.id, ...clients.map((client) => client.id)] }];
}

function isAbsolute(path: string): boolean {
  return path.startsWith('/');
}
