import { buildEdit } from '../../../core/edits/editBuilder.ts';
import type { RuleContext, Violation } from '../../../core/rules/rule.ts';
import { mountThatFollows, putIntoMount } from '../edits/services.ts';
import type { Service } from '../model/elements/index.ts';

/** Services whose data is unsuitable for network storage; other rules warn about that. */
const WANTS_DISK: ReadonlySet<Service['role']> = new Set(['database', 'ldap']);

/** Moves the data of a service into a mount that is available on all of its servers. No fix if there is none. */
export function moveDataToMount(
  service: Service,
  { index, offerOf }: Pick<RuleContext, 'index' | 'offerOf'>,
): Violation['fix'] {
  const mount = mountThatFollows(index, service);
  if (mount && WANTS_DISK.has(service.role) && offerOf(mount.sourceId, mount.serverId).medium === 'file')
    return undefined;
  return (
    mount && {
      label: `Store the data of ${service.name} in ${mount.path}`,
      edit: buildEdit(index.catalog, (sketch) => putIntoMount(sketch, service, mount)),
    }
  );
}
