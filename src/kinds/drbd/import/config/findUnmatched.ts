import { joinFirstNames } from '#core/rules/formatNames.ts';
import { fencedNodesOf, parameterOf } from '#formats/pacemaker/agents.ts';
import { shortName } from '#import/config/documents.ts';
import { PACEMAKER_CONFIGURATION } from '#import/config/pacemakerFormats.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import { Server } from '#kinds/common/index.ts';
import type { Definition } from './definitions.ts';

/**
 * The definitions of resources that a cluster runs, but none of whose hosts is known as a cluster node, each with an explanation.
 * Importing them would double the servers.
 */
export function findUnmatched(
  { draft, documents, hosts }: ImportContext,
  definitions: readonly Definition[],
): ReadonlyMap<Definition, string> {
  const primitives = documents(...PACEMAKER_CONFIGURATION).flatMap(({ content }) =>
    content.resources.filter((one) => one.form === 'primitive'),
  );
  const listed = draft.all(Server).filter((server) => hosts.isClusterNode(server));
  const known = listed.length + documents('corosync').length > 0 ? listed : primitives.flatMap(fencedNodesOf);
  const nodes = [...new Set(known.map(({ name }) => name))];
  if (nodes.length < 2) return new Map();
  const keys = new Set(nodes.flatMap((name) => [hosts.addressOf(name) ?? name, shortName(name)]));
  const isNode = (text: string): boolean =>
    keys.has(hosts.addressOf(text) ?? text) || keys.has(shortName(hosts.find(text)?.name ?? text));
  const open = new Set(primitives.map((one) => parameterOf(one, 'drbd_resource')));
  for (const one of definitions)
    if (one.hosts.some(({ name, address }) => name === undefined || isNode(name) || (address && isNode(address.ip))))
      open.delete(one.name);
  return new Map(
    definitions
      .filter(({ name }) => open.has(name))
      .map((one) => {
        const [own, others] = [one.hosts.flatMap(({ name }) => name ?? []), nodes].map((names) =>
          joinFirstNames(names),
        );
        return [
          one,
          `The hosts ${own} could not be matched with the cluster nodes ${others}, so this definition of ${one.name} was not imported. Add /etc/hosts and the output of ip address from each host, or import this file alone.`,
        ];
      }),
  );
}
