import { createDisjointSets } from '#core/model/disjointSets.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import type { PacemakerConfig } from '#formats/pacemaker/pacemakerConfig.ts';
import type { CorosyncConfig, CorosyncNode } from '#formats/corosync/parseCorosync.ts';
import { settingOf, type Setting } from '#formats/config/source.ts';
import { PACEMAKER_CONFIGURATION, PACEMAKER_FORMATS } from '#import/config/pacemakerFormats.ts';
import type { Server } from '#kinds/common/index.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';

/** The files of one cluster. Each list may hold several hosts' copies. */
export interface ClusterFiles {
  readonly corosync: readonly CorosyncConfig[];
  readonly pacemaker: readonly PacemakerConfig[];
}

/** The `ringN_addr` settings of a node: its address on each Corosync link. */
export function ringsOf({ settings }: CorosyncNode): readonly Setting[] {
  return settings.filter(({ name }) => /^ring[0-7]_addr$/.test(name));
}

/** The name of a node: its `name`, or else the address of its first link. */
export function nodeNameOf(node: CorosyncNode): Setting | undefined {
  return settingOf(node.settings, 'name') ?? settingOf(node.settings, 'ring0_addr') ?? ringsOf(node)[0];
}

/** Adds the servers named in cluster files before other files are read, because these names match `uname -n`. */
export function nameClusterNodes({ documents, hosts }: ImportContext): void {
  const byNodeId = new Map<string | undefined, Server>();
  for (const { name, id, at } of documents(...PACEMAKER_FORMATS).flatMap(({ content }) =>
    content.status?.use ? [] : content.nodes,
  )) {
    byNodeId.set(id, hosts.node(name, at));
  }
  for (const node of documents('corosync').flatMap(({ content }) => content.nodes)) {
    const name = nodeNameOf(node);
    const sameId = settingOf(node.settings, 'name')
      ? undefined
      : byNodeId.get(settingOf(node.settings, 'nodeid')?.value ?? '');
    // A node that has only an address is added later, because a DRBD resource may supply its host name.
    const server =
      name &&
      (hosts.find(name.value) ?? sameId ?? (isIpAddress(name.value) ? undefined : hosts.node(name.value, name.at)));
    if (!server) continue;
    hosts.node(server.hostName, node.at);
    for (const { value } of ringsOf(node)) hosts.claim(value, server);
  }
}

/** Groups the files by the nodes that they share. A file without nodes joins the only cluster of its folder, or that of its host, or else the first cluster. */
export function groupClusterFiles({ documents, hosts }: ImportContext): readonly ClusterFiles[] {
  // A status does not describe a cluster on its own.
  const pacemaker = documents(...PACEMAKER_CONFIGURATION).length > 0 ? documents(...PACEMAKER_FORMATS) : [];
  const files = [
    ...documents('corosync').map((document) => ({
      document,
      names: document.content.nodes.flatMap((node) => nodeNameOf(node)?.value ?? []),
    })),
    ...pacemaker
      .filter(({ content }) => !content.status?.use)
      .map((document) => ({
        document,
        names: document.content.nodes.map(({ name }) => name),
      })),
  ].map(({ document, names }) => ({ document, keys: names.map((name) => hosts.find(name)?.id ?? name) }));
  const sets = createDisjointSets();
  for (const { keys } of files) for (const key of keys) sets.join(keys[0] ?? key, key);
  const nodes = new Set(files.flatMap(({ keys }) => keys));
  const [anyNode = ''] = nodes;
  const folderOf = ({ content }: (typeof files)[number]['document']): string => content.at.file.replace(/[^/]*$/, '');
  const byFolder = groupBy(files, ({ document }) => folderOf(document));
  const groups = groupBy(files, ({ document, keys }) => {
    const own = hosts.findOf(document)?.id ?? '';
    // A cluster's folder can have the name of another cluster's host.
    const [first, second] = new Set(
      byFolder.get(folderOf(document))?.flatMap((one) => one.keys.map((key) => sets.find(key))),
    );
    const isHostBetter = nodes.has(own) && (first === undefined || second !== undefined);
    return sets.find(keys[0] ?? (isHostBetter ? own : (first ?? anyNode)));
  });
  return [...groups.values()].map((group) => ({
    corosync: group.flatMap(({ document }) => (document.format === 'corosync' ? [document.content] : [])),
    pacemaker: group.flatMap(({ document }) => (document.format === 'corosync' ? [] : [document.content])),
  }));
}
