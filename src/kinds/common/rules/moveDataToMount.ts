import { buildEdit } from '../../../core/edits/editBuilder.ts';
import type { RuleContext, Violation } from '../../../core/rules/rule.ts';
import { mountThatFollows, putIntoMount } from '../edits/services.ts';
import type { Service } from '../model/elements/index.ts';

/** Services whose data wants no storage over the network: other rules warn of it. */
const WANTS_DISK: ReadonlySet<Service['role']> = new Set(['database', 'ldap']);

/** Puts the data of a service into a mount that can go wherever the service may; nothing if its server has none for it. */
export function moveDataToMount(
  service: Service,
  { index, offerOf }: Pick<RuleContext, 'index' | 'offerOf'>,
): Violation['fix'] {
  const mount = mountThatFollows(index, service);
  if (mount && WANTS_DISK.has(service.role) && offerOf(mount.sourceId, mount.serverId).medium === 'file')
    return undefined;
  return (
    mount && {
      label: `Keep the data of ${service.name} in ${mount.path}`,
      edit: buildEdit(index.catalog, (sketch) => putIntoMount(sketch, service, mount)),
    }
  );
}
