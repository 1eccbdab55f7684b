import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { MAX_NAMES, byName, formatNames } from '#core/rules/formatNames.ts';
import { Export } from '../model/elements.ts';
import { nfsHostOf, type NfsHost } from '../model/nfsHosts.ts';
import { nfsServersOn } from '../model/nfsServersOn.ts';

/** The NFS servers with conflicting NFSv4 domains that one server mounts or hosts. */
export interface MismatchedDomains {
  /** The NFS servers that specify a domain, sorted by name. */
  readonly hosts: readonly NfsHost[];
  /** True if any of them uses Kerberos, which sends names. With sec=sys, Linux sends numeric IDs (nfsd, nfs4_disable_idmapping). */
  readonly areNamesSent: boolean;
  /** Text for a message: "NAS and NAS 2, whose domains differ (example.net, example.org)". */
  readonly said: string;
}

/** The conflicting NFSv4 domains of a server; undefined if there is at most one. NFSv3 has no domains. */
export function mismatchedDomains(serverId: ElementId, index: DesignIndex): MismatchedDomains | undefined {
  const exports = index.by(Export, 'clientIds', serverId).filter(({ version }) => version !== '3');
  const all = new Set([
    ...exports.flatMap((served) => nfsHostOf(served, index) ?? []),
    ...nfsServersOn(serverId, index),
  ]);
  const hosts = byName([...all]).filter(({ idDomain }) => idDomain !== undefined);
  const domains = new Set(hosts.flatMap(({ idDomain }) => idDomain?.toLowerCase() ?? []));
  if (domains.size < 2) return undefined;
  const telling = new Set(hosts.map(({ id }) => id));
  const areNamesSent = exports.some(({ filerId, security }) => telling.has(filerId) && (security ?? 'sys') !== 'sys');
  const names = [...domains].toSorted().slice(0, MAX_NAMES).join(', ');
  return { hosts, areNamesSent, said: `${formatNames(hosts)}, whose domains differ (${names})` };
}
