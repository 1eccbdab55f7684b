import { groupBy } from '#core/model/groupBy.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';
import { shortName } from '#import/config/documents.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { ImportedResource } from './importedResource.ts';

/** Records a host whose DRBD configuration has no `on` section for it. One resource without it is valid, as below a stacked resource. */
export function checkOwnHost({ draft, documents, hosts }: ImportContext, all: readonly ImportedResource[]): void {
  const byName = new Map(all.map(({ resource }) => [resource.resourceName, resource]));
  const files = documents('drbd').filter(({ host }) => host !== undefined && shortName(host) !== 'localhost');
  for (const [host = '', own] of groupBy(files, (one) => one.host)) {
    const resources = own.flatMap(({ content }) => content.resources);
    const sections = resources.flatMap((one) => one.hosts);
    const server = hosts.find(host);
    // A floating section is matched by address.
    const mayMatch = ({ name }: (typeof sections)[number]): boolean =>
      name === undefined ||
      shortName(name) === shortName(host) ||
      (server !== undefined && hosts.find(name) === server);
    const [[first], resource] = [sections, byName.get(resources[0]?.name ?? '')];
    if (!first || !resource || sections.some(mayMatch)) continue;
    const names = joinFirstNames([...new Set(sections.map(({ name = '' }) => name))]);
    const message = `The DRBD configuration from ${host} has sections for ${names}, but none for ${host}. drbdadm ignores its resources there.`;
    draft.mistake(resource, 'common/file-omits-own-host', first.at, message);
  }
}
